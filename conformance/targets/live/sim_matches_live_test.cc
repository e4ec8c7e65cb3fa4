// Proves the simulator: the same plans beside a real corosync must give the same API trace, apart
// from time.
//
// Some plans have more than one right trace live, because the kernel decides who is first: others
// act while the client goes on (steps with `after`, events that a fault delays). Those plans are
// judged live (`check --service=corosync`), not compared.
#include <algorithm>
#include <regex>
#include <string>
#include <string_view>

#include "conformance/generate/cases.h"
#include "conformance/properties/properties.h"
#include "conformance/targets/live/live_test_support.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int kPlansPerProperty = 3;

bool HasOneOrder(const Plan& plan) {
  const auto steps = StepsById(plan);
  return std::none_of(steps.begin(), steps.end(),
                      [](const Step* s) { return s->after_ns.has_value(); }) &&
         std::none_of(plan.faults.begin(), plan.faults.end(), [](const Fault& fault) {
           return MeaningOf(fault.kind) == FaultMeaning::kDelaysEvents;
         });
}

// Such an iterator behaves by the tree's shape, and earlier cases leave nodes in a daemon's tree.
bool ChangesTreeUnderIterator(const Plan& plan) {
  bool iterates = false;
  bool changed = false;
  for (const Step* step : StepsById(plan)) {
    if (changed && step->op == Op::kIterNext) return true;
    iterates = iterates || step->op == Op::kIterInit;
    changed = changed || (iterates && (ChangesKey(step->op) || step->op == Op::kTrackAdd));
  }
  return false;
}

// The client's process has another name in a live run.
std::string WithoutProcessName(std::string trace) {
  constexpr std::string_view kName = ".procname ";
  for (size_t at = trace.find(kName); at != trace.npos; at = trace.find(kName, at)) {
    at += kName.size();
    if (trace.compare(at, 4, "new=") != 0) continue;
    trace.erase(at, trace.find('\n', at) - at);
  }
  return trace;
}

// The daemon's statistics also count earlier cases.
std::string WithoutCounts(const std::string& trace) {
  static const std::regex counts("(uint32|uint64):[0-9]+");
  return std::regex_replace(trace, counts, "$1:");
}

class SimMatchesLiveTest : public SimulatedTest {};

TEST_P(SimMatchesLiveTest, OnEveryPropertyOfTheSuites) {
  auto live = OpenLiveForTest(GetParam());
  if (!live) GTEST_SKIP() << live.error();
  const uint64_t seed = SeedOfTest();
  int compared = 0;
  for (const Property& property : AllProperties()) {
    // Skip boundaries/statistics: it tracks closed connections, which a daemon notices only later.
    if (!property.live || property.name == "boundaries/statistics") continue;
    const auto comparable = [&property](std::string_view trace) {
      std::string all = Comparable(trace);
      if (property.name.find("statistics") == std::string::npos) return all;
      return WithoutCounts(WithoutProcessName(all));
    };
    for (int i = 0; i < kPlansPerProperty; ++i) {
      // Use every tenth case, because the early cases of a round have short lists.
      Plan plan = GenerateCase(property, {.transport = GetParam(), .live = true}, seed,
                               int64_t{10} * (i + 1), rc::kNominalSize + 1);
      if (!HasOneOrder(plan)) continue;
      plan.corosync = *FindRelease((*live)->info().daemon_version);
      const std::string expected = comparable(TraceOf(*target_, plan));
      if (ChangesTreeUnderIterator(plan)) live = OpenLiveForTest(GetParam());
      ASSERT_TRUE(live.has_value()) << live.error();
      const auto b = (*live)->Run(plan, TraceLevel::kApi);
      ASSERT_TRUE(b.has_value()) << property.name << ": " << b.error() << "\n" << FormatPlan(plan);
      EXPECT_EQ(comparable(*b), expected) << property.name << ", seed " << seed << "\n"
                                          << FormatPlan(plan);
      ++compared;
    }
  }
  EXPECT_GT(compared, 150);
}

TEST_P(SimMatchesLiveTest, OnRecordedPlans) {
  // In these recorded plans no connection ends early, because a daemon notices that only after some
  // time.
  for (const char* name :
       {"compared/shortcuts", "compared/statistics", "recorded/remains", "recorded/tree"}) {
    Plan plan = ReadPlan("fixtures/plans/" + std::string(name) + ".yaml");
    ASSERT_GT(plan.steps.size(), 10U) << name;
    // Each plan gets a new daemon. Otherwise the statistics would show connections of earlier
    // cases.
    auto live = OpenLiveForTest(GetParam());
    if (!live) GTEST_SKIP() << live.error();
    plan.corosync = *FindRelease((*live)->info().daemon_version);
    const std::string expected = WithoutProcessName(Comparable(TraceOf(*target_, plan)));
    const auto b = (*live)->Run(plan, TraceLevel::kApi);
    ASSERT_TRUE(b.has_value()) << name << ": " << b.error();
    EXPECT_EQ(WithoutProcessName(Comparable(*b)), expected) << name;
  }
}

INSTANTIATE_TEST_SUITE_P(Transports, SimMatchesLiveTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace targets
}  // namespace cmapsim
