#include "sim/plan/plan_codec.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/plan/plan_generators.h"

namespace cmapsim {
inline namespace plan {
namespace {

std::string Encoded(const Plan& plan) {
  std::string bytes;
  EncodePlan(plan, bytes);
  return bytes;
}

RC_GTEST_PROP(PlanCodec, DecodesWhatItEncoded, ()) {
  const Plan plan = *GenPlan();
  RC_ASSERT(DecodePlan(Encoded(plan)) == plan);
}

RC_GTEST_PROP(PlanCodec, RefusesAPlanWithMissingOrExtraBytes, ()) {
  const std::string bytes = Encoded(*GenPlan());
  RC_ASSERT(
      !DecodePlan(std::string_view(bytes).substr(0, *rc::gen::inRange<size_t>(0, bytes.size()))));
  RC_ASSERT(!DecodePlan(bytes + '\0'));
}

// Decoding gives nothing, or a plan that can be encoded again.
RC_GTEST_PROP(PlanCodec, SurvivesAnyDamage, ()) {
  std::string bytes = Encoded(*GenPlan());
  for (int i = *rc::gen::inRange(1, 5); i > 0; --i) {
    bytes[*rc::gen::inRange<size_t>(0, bytes.size())] = *rc::gen::arbitrary<char>();
  }
  if (const auto plan = DecodePlan(bytes)) RC_ASSERT(DecodePlan(Encoded(*plan)) == *plan);
}

TEST(PlanCodec, RefusesTheNameOfAProcessWithAZeroByte) {
  Plan plan;
  plan.faults.emplace_back().process = {'s', 'b', 'd'};
  std::string bytes = Encoded(plan);
  ASSERT_TRUE(DecodePlan(bytes));
  bytes[bytes.find("sbd") + 1] = '\0';
  EXPECT_FALSE(DecodePlan(bytes));
}

TEST(PlanCodec, RefusesReactionsThatNestTooDeep) {
  Plan plan;
  plan.steps.resize(1);
  for (int i = 0; i < 1000; ++i) {
    Step outer;
    outer.on_callback.push_back({0, std::move(plan.steps)});
    plan.steps = {std::move(outer)};
  }
  EXPECT_FALSE(DecodePlan(Encoded(plan)));
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
