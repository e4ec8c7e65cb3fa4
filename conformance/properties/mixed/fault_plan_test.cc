#include "conformance/properties/mixed/fault_plan.h"

#include <gtest/gtest.h>

#include <set>

#include "sim/plan/fault.h"
#include "sim/plan/plan.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace generate {
namespace {

TEST(GenerateFaultPlan, GeneratesEveryFaultAndOperationIntoPlansThatCanBeRead) {
  std::set<FaultKind> faults;
  std::set<Op> generated;
  for (uint64_t seed = 0; seed < 2000; ++seed) {
    const Plan plan = GenerateFaultPlan(seed);
    const auto again = ParsePlan(FormatPlan(plan), "generated");
    ASSERT_TRUE(again.has_value()) << again.error() << "\n" << FormatPlan(plan);
    ASSERT_TRUE(*again == plan) << FormatPlan(plan) << FormatPlan(*again);
    for (const Fault& fault : plan.faults) faults.insert(fault.kind);
    for (const Step* step : StepsById(plan)) generated.insert(step->op);
  }
  for (const FaultRow& row : FaultTable())
    EXPECT_EQ(faults.contains(row.kind), !row.OfLibcmap()) << row.name;
  for (size_t i = 0; i < OpNames().size(); ++i) {
    if (EffectOf(static_cast<Op>(i)) == OpEffect::kOfCluster) continue;  // no model follows it
    if (EffectOf(static_cast<Op>(i)) == OpEffect::kOfProcess) continue;  // a fork needs a world
    EXPECT_TRUE(generated.contains(static_cast<Op>(i))) << OpNames()[i];
  }
}

TEST(GenerateFaultPlan, GivesTheSamePlanForTheSameSeedAndAnotherForAnother) {
  EXPECT_TRUE(GenerateFaultPlan(7) == GenerateFaultPlan(7));
  EXPECT_FALSE(GenerateFaultPlan(7) == GenerateFaultPlan(8));
}

}  // namespace
}  // namespace generate
}  // namespace cmapsim
