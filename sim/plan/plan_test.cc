#include "sim/plan/plan.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace plan {
namespace {

TEST(DispatchMode, WithoutANameIsANumber) {
  EXPECT_EQ(DispatchModeName(kDispatchOneNonblocking), "ONE_NONBLOCKING");
  EXPECT_EQ(DispatchModeName(0), "0");
  EXPECT_EQ(DispatchModeName(-5), "-5");
}

Plan PlanWithReactions() {
  Plan plan;
  plan.steps.resize(3);
  plan.steps[1].on_callback.resize(2);
  plan.steps[1].on_callback[0].steps.resize(2);
  plan.steps[1].on_callback[0].steps[0].on_callback.resize(1);
  plan.steps[1].on_callback[0].steps[0].on_callback[0].steps.resize(1);
  plan.steps[1].on_callback[1].steps.resize(1);
  NumberSteps(plan);
  return plan;
}

TEST(StepIds, GoInTheOrderOfReading) {
  const Plan plan = PlanWithReactions();
  EXPECT_EQ(plan.steps[0].id, 0);
  EXPECT_EQ(plan.steps[1].id, 1);
  EXPECT_EQ(plan.steps[1].on_callback[0].steps[0].id, 2);
  EXPECT_EQ(plan.steps[1].on_callback[0].steps[0].on_callback[0].steps[0].id, 3);
  EXPECT_EQ(plan.steps[1].on_callback[0].steps[1].id, 4);
  EXPECT_EQ(plan.steps[1].on_callback[1].steps[0].id, 5);
  EXPECT_EQ(plan.steps[2].id, 6);
}

TEST(StepIds, FindTheirSteps) {
  const Plan plan = PlanWithReactions();
  const auto steps = StepsById(plan);
  ASSERT_EQ(steps.size(), 7u);
  for (size_t i = 0; i < steps.size(); ++i) EXPECT_EQ(steps[i]->id, static_cast<int32_t>(i));
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
