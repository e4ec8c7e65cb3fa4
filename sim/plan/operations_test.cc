#include "sim/plan/operations.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace plan {
namespace {

TEST(TypedOp, IsFoundByItsPageAndType) {
  for (const Op op : {Op::kSetInt8, Op::kSetString, Op::kGetUInt64, Op::kGetDouble}) {
    EXPECT_EQ(TypedOp(PageOf(op), RowOf(op).type), op) << OpName(op);
  }
}

TEST(OperationRow, OfATypedFunctionAgreesWithTheRowOfItsPage) {
  for (const OperationRow& row : kOperations) {
    if (row.type == ValueType::kUnset) continue;
    const OperationRow& page = RowOf(row.page == Page::kSet ? Op::kSet : Op::kGet);
    EXPECT_EQ(row.page, page.page) << row.name;
    EXPECT_EQ(row.effect, page.effect) << row.name;
    EXPECT_EQ(row.service, page.service) << row.name;
    EXPECT_EQ(row.traits, page.traits & ~op_trait::kByPeerToo) << row.name;
  }
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
