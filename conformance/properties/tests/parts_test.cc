// Runs the properties that are made for parts, on the machine's libcmap, simulated. Each plan that
// they generate must meet every part of its clauses. Other properties do not count here.

#include "conformance/judge/parts.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "conformance/generate/cases.h"
#include "conformance/generate/suite.h"
#include "conformance/judge/judge.h"
#include "conformance/properties/properties.h"
#include "conformance/spec/clause.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace generate {
namespace {

using Counts = std::map<std::string, std::vector<int64_t>, std::less<>>;

void Count(const Plan& plan, const std::vector<Observation>& observations, Counts& counts) {
  const std::vector<const Step*> steps = StepsById(plan);
  for (const Observation& seen : observations) {
    EXPECT_NE(seen.clause, "harness.trace") << seen.detail;
    std::vector<size_t> shown;
    const bool known = seen.step >= 0;
    AddShownParts(seen, known ? steps[static_cast<size_t>(seen.step)] : nullptr, shown);
    std::vector<int64_t>& of = counts[std::string(seen.clause)];
    of.resize(PartsOf(seen.clause).size());
    for (const size_t part : shown) ++of[part];
  }
}

class PartsReach : public SimulatedTest {};

TEST_P(PartsReach, EachPlanMeetsEachPartOfItsPropertysClauses) {
  constexpr int64_t kCases = 3;
  Counts counts;
  for (const Property& property : AllProperties()) {
    if (!property.name.starts_with("parts/") && !property.name.starts_with("statistics/")) continue;
    EXPECT_TRUE(property.live) << property.name;
    for (int64_t i = 0; i < kCases; ++i) {
      const Plan plan = GenerateCase(property, {.transport = GetParam()}, 1, i, kCases);
      const auto trace = target_->Run(plan, TraceLevel::kApi);
      ASSERT_TRUE(trace.has_value()) << trace.error();
      const auto ending = EndingOf(*trace);
      EXPECT_TRUE(ending && ending->kind == EndingKind::kFinished) << property.name;
      Count(plan, Judge(plan, *trace, {}), counts);
    }
  }
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    const std::vector<std::string>& parts = PartsOf(clause.id);
    const std::vector<int64_t>& seen = counts[clause.id];
    for (size_t i = 0; i < parts.size(); ++i) {
      if (parts[i] == "no bytes") continue;  // genuine libraries may crash there
      EXPECT_GE(i < seen.size() ? seen[i] : 0, kCases) << clause.id << ": " << parts[i];
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Transports, PartsReach, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace generate
}  // namespace cmapsim
