// Runs the suite on the machine's libcmap, simulated. Each property must exercise the clauses that
// it names.

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "conformance/generate/cases.h"
#include "conformance/generate/suite.h"
#include "conformance/judge/judge.h"
#include "conformance/properties/properties.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace generate {
namespace {

constexpr int64_t kCases = 60;

// The clauses that were judged in a property's cases, and the endings of the runs.
struct Reached {
  std::set<std::string_view> clauses;
  std::map<std::string, int> endings;
};

Reached RunProperty(Target& target, const Property& property) {
  Reached reached;
  for (int64_t i = 0; i < CasesOf(property, kCases); ++i) {
    const Plan plan = GenerateCase(property, {.transport = target.info().transport}, 1, i, kCases);
    const auto trace = target.Run(plan, TraceLevel::kHost);
    if (!trace) {
      ADD_FAILURE() << property.name << ": " << trace.error();
      return reached;
    }
    const auto ending = EndingOf(*trace);
    ++reached.endings[ending ? std::string(EndingName(ending->kind)) : "none"];
    for (const Observation& seen : Judge(plan, *trace, {})) reached.clauses.insert(seen.clause);
  }
  return reached;
}

// Runs the suite once for all tests of a transport. Returns what each property reached, in the
// order of the suite.
const std::vector<Reached>& RunSuite(Transport transport) {
  static std::map<Transport, std::vector<Reached>> suites;
  std::vector<Reached>& reached = suites[transport];
  const auto target = reached.empty() ? OpenForTest(transport) : nullptr;
  if (target == nullptr) return reached;
  for (const Property& property : AllProperties()) {
    reached.push_back(RunProperty(*target, property));
  }
  return reached;
}

class Reach : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    reached_ = &RunSuite(GetParam());
    ASSERT_EQ(reached_->size(), AllProperties().size());
  }

  const std::vector<Reached>* reached_ = nullptr;
};

TEST_P(Reach, EachPropertyExercisesEachOfItsClauses) {
  for (size_t i = 0; i < reached_->size(); ++i) {
    const Property& property = AllProperties()[i];
    if (!property.RunsWith({})) continue;
    for (const std::string& clause : property.clauses) {
      EXPECT_TRUE((*reached_)[i].clauses.contains(clause))
          << property.name << " never met " << clause;
    }
  }
}

TEST_P(Reach, EveryExercisedClauseIsNamedByAProperty) {
  std::set<std::string_view> named;
  for (const Property& property : AllProperties()) {
    named.insert(property.clauses.begin(), property.clauses.end());
  }
  std::map<std::string_view, std::string> unnamed;
  for (size_t i = 0; i < reached_->size(); ++i) {
    for (const std::string_view clause : (*reached_)[i].clauses) {
      // Skip the clauses of error codes: any fault may reach them, and they have their own plans.
      if (clause.find(".errors.") != clause.npos) continue;
      if (!named.contains(clause)) unnamed.emplace(clause, AllProperties()[i].name);
    }
  }
  for (const auto& [clause, property] : unnamed) ADD_FAILURE() << clause << ", by " << property;
}

// The genuine library may crash if two tasks use one handle at once, after a request that was cut
// off, if an output is NULL, or if a buffer has no bytes (docs/corosync/findings-corosync.md).
bool MayCrash(const std::string& property) {
  return property.starts_with("threads/") || property.starts_with("faults/") ||
         property.starts_with("anything/") || property == "typed/null-output" ||
         property == "values/round-trip";
}

// A genuine library does not crash or compute for ever, except as MayCrash says. It waits for
// ever only in plans that ask for it.
TEST_P(Reach, PlansEndAndMostOfThemFinish) {
  std::map<std::string, int> endings;
  int all = 0;
  for (size_t i = 0; i < reached_->size(); ++i) {
    for (const auto& [ending, count] : (*reached_)[i].endings) {
      endings[ending] += count;
      all += count;
      const bool known = ending == "finished" || ending == "deadlock" || ending == "stall" ||
                         (ending == "crash" && MayCrash(AllProperties()[i].name));
      EXPECT_TRUE(known) << AllProperties()[i].name << " ends by " << ending;
    }
  }
  EXPECT_GT(endings["finished"], all * 3 / 4);
}

INSTANTIATE_TEST_SUITE_P(Transports, Reach, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace generate
}  // namespace cmapsim
