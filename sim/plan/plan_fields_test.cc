#include "sim/plan/plan_fields.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace plan {
namespace {

TEST(PlanFields, OperationsOnAConnectionTakeAHandle) {
  for (size_t i = 0; i < OpNames().size(); ++i) {
    const auto op = static_cast<Op>(i);
    const bool takes = (FieldsOf(op, Actor::kClient).takes & Bit(StepField::kHandle)) != 0;
    EXPECT_EQ(takes, UsesConnection(op)) << OpName(op);
  }
}

TEST(PlanFields, EveryFieldBelongsToAnOperation) {
  StepFieldSet taken = 0;
  for (size_t i = 0; i < OpNames().size(); ++i) {
    for (const Actor by : {Actor::kClient, Actor::kPeer, Actor::kService}) {
      taken |= FieldsOf(static_cast<Op>(i), by).takes;
    }
  }
  EXPECT_EQ(taken, (StepFieldSet{1} << StepFieldNames().size()) - 1);
}

TEST(PlanFields, OnlyStepsOfOthersTakeAfter) {
  for (size_t i = 0; i < OpNames().size(); ++i) {
    const auto op = static_cast<Op>(i);
    EXPECT_EQ((FieldsOf(op, Actor::kClient).takes & Bit(StepField::kAfter)) != 0,
              HappensOutsideClient(op));
    if (!PeerMay(op)) continue;
    EXPECT_TRUE(FieldsOf(op, Actor::kPeer).takes & Bit(StepField::kAfter));
  }
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
