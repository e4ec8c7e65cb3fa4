#include "sim/plan/operations.h"

#include <gtest/gtest.h>

#include <set>
#include <string_view>

namespace cmapsim {
inline namespace plan {
namespace {

// If you add an operation, decide here whether it asks the service.
// asks_service_test.cc compares the answer with what the library does.
TEST(AsksService, IsTrueForAllOperationsButThese) {
  const std::set<std::string_view> local_operations = {
      "finalize", "fd_get",  "dispatch", "context_set", "context_get", "poll",
      "sleep",    "service", "start",    "join",        "sigaction",   "signal",
      "input",    "reload",  "member",   "sync",        "fork",        "open_files"};
  for (const std::string_view name : OpNames()) {
    EXPECT_EQ(AsksService(*ParseOp(name)), !local_operations.contains(name)) << name;
  }
}

TEST(ChangesKey, IsTrueForSettersDeleteIncAndDec) {
  for (const std::string_view name : OpNames()) {
    const bool changes =
        name.starts_with("set") || name == "delete" || name == "inc" || name == "dec";
    EXPECT_EQ(ChangesKey(*ParseOp(name)), changes) << name;
  }
}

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
