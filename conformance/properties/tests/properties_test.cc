#include "conformance/properties/properties.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "conformance/generate/cases.h"
#include "conformance/generate/suite.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

const GenerateOptions kSimulated = {.transport = Transport::kShm, .live = false};
const GenerateOptions kLive = {.transport = Transport::kSocket, .live = true};

// Returns some plans of a property, with growing sizes.
std::vector<Plan> PlansOf(const Property& property, const GenerateOptions& options, int count) {
  count = static_cast<int>(CasesOf(property, count));
  std::vector<Plan> plans;
  plans.reserve(count);
  for (int i = 0; i < count; ++i) plans.push_back(GenerateCase(property, options, 1, i, count));
  return plans;
}

TEST(Suites, PropertiesHaveUniqueNamesClausesAndASentence) {
  std::set<std::string> names;
  for (const Property& property : AllProperties()) {
    EXPECT_TRUE(names.insert(property.name).second) << property.name;
    EXPECT_FALSE(property.clauses.empty()) << property.name;
    EXPECT_FALSE(property.sentence.empty()) << property.name;
  }
}

TEST(Suites, EveryPlanSurvivesItsText) {
  for (const Property& property : AllProperties()) {
    for (const GenerateOptions& options : {kSimulated, kLive}) {
      // Test one case of a long property, because its later cases only repeat the same steps.
      const int count = property.name.starts_with("long/") ? 1 : 10;
      for (const Plan& plan : PlansOf(property, options, count)) {
        const auto again = ParsePlan(FormatPlan(plan), "p.yaml");
        ASSERT_TRUE(again.has_value()) << property.name << ": " << again.error();
        ASSERT_EQ(*again, plan) << property.name << "\n" << FormatPlan(plan);
        std::string bytes;
        EncodePlan(plan, bytes);
        ASSERT_EQ(DecodePlan(bytes), plan) << property.name;
      }
    }
  }
}

TEST(Suites, EveryPlanUsesTheTransportThatWasAskedFor) {
  for (const Property& property : AllProperties()) {
    EXPECT_EQ(PlansOf(property, kSimulated, 1)[0].transport, Transport::kShm) << property.name;
    EXPECT_EQ(PlansOf(property, kLive, 1)[0].transport, Transport::kSocket) << property.name;
  }
}

TEST(Suites, ClientWithOneThreadSkipsJustThePropertiesWithTasks) {
  const GenerateOptions one_thread = {.tasks = false};
  for (const Property& property : AllProperties()) {
    const bool has_tasks = std::ranges::any_of(
        PlansOf(property, one_thread, 5), [](const Plan& plan) { return !plan.tasks.empty(); });
    if (!property.HasService({})) continue;
    EXPECT_EQ(property.RunsWith(one_thread), !has_tasks) << property.name;
  }
}

TEST(Suites, LivePlansKeepToWhatARealDaemonCanDoQuickly) {
  for (const Property& property : AllProperties()) {
    if (!property.live) continue;
    for (const Plan& plan : PlansOf(property, kLive, 60)) {
      for (const Fault& fault : plan.faults) {
        EXPECT_LE(fault.delay_ns, 3 * kMillisecond) << property.name;
      }
      Nanos waited = 0;
      size_t changes = 0;
      for (const Step* step : StepsById(plan)) {
        waited = std::max(waited, step->after_ns.value_or(0));
        if (step->op == Op::kSleep) waited = std::max(waited, step->duration_ns);
        if (step->op == Op::kDispatch) changes = 0;
        if (step->by == Actor::kPeer) ++changes;
        EXPECT_LE(changes, 256u) << property.name;
      }
      // The longest list of delayed changes has 29 changes, each delayed by up to 3 ms.
      EXPECT_LE(waited, 90 * kMillisecond) << property.name;
    }
  }
}

// The last case of such a property is its longest.
TEST(Suites, LiveCheckHasCasesEnoughForEachLongProperty) {
  constexpr int64_t kDefaultCases = 750;
  std::vector<const Property*> live;
  for (const Property& property : AllProperties()) {
    if (property.RunsWith({.live = true, .in_world = true, .is_corosync = true}))
      live.push_back(&property);
  }
  const std::vector<int64_t> counts = SpreadCases(kDefaultCases, live);
  for (size_t i = 0; i < live.size(); ++i) {
    if (!live[i]->name.starts_with("long/")) continue;
    EXPECT_EQ(counts[i], live[i]->table) << live[i]->name;
  }
}

TEST(Suites, LargeBacklogsHaveThousandsOfEvents) {
  for (const Property& property : AllProperties()) {
    if (!property.name.ends_with("/large-backlog")) continue;
    ptrdiff_t most = 0;
    for (const Plan& plan : PlansOf(property, kSimulated, 100)) {
      most = std::max(most, std::ranges::count_if(plan.steps, &ChangesKey, &Step::op));
    }
    EXPECT_GE(most, 2000) << property.name;
  }
}

TEST(Suites, InvalidTypesAreNeverOneOfTheFour) {
  std::set<int32_t> seen;
  for (const Property& property : AllProperties()) {
    if (!property.name.starts_with("dispatch/invalid-type/")) continue;
    for (const Plan& plan : PlansOf(property, kSimulated, 200)) {
      const auto at = std::ranges::find_if(plan.steps, [](const Step& s) {
        return s.op == Op::kDispatch && (s.mode < kDispatchOne || s.mode > kDispatchOneNonblocking);
      });
      ASSERT_TRUE(at != plan.steps.end()) << property.name;
      seen.insert(at->mode);
    }
  }
  for (const int32_t type : {0, 5, -1}) EXPECT_TRUE(seen.contains(type)) << type;
  EXPECT_GE(seen.size(), 50u);
}

}  // namespace
}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
