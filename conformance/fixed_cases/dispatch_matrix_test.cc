// Tests what cmap_dispatch returns after each errno of a call. The record must match the library,
// and a difference must be found.
//
// To record the matrix again, set CMAPSIM_RECORD to the record's path. Do it where corosync 3.1.7
// with libqb 2.0.6 is installed, as Debian 12 has them.
#include "conformance/fixed_cases/dispatch_matrix.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <cstdlib>
#include <fstream>

#include "conformance/fixed_cases/dispatch_errnos.h"
#include "conformance/spec/embedded.h"
#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace fixed_cases {

extern const EmbeddedTexts kDispatchRecordTexts;

namespace {

std::string RowsOf(const std::vector<DispatchCell>& all, Transport transport) {
  const auto row = [transport](const DispatchCell& cell, const std::string& errnos) {
    const CellOutcome& is = cell.outcome;
    return cell.Columns(transport) + errnos + "," + is.result + "," + is.callbacks + "," +
           is.event + "," + is.later + "\n";
  };
  const auto without_errno = [&](const DispatchCell& cell) { return row(cell, ""); };
  std::string rows;
  for (const auto& [same, cells] : GroupedByName(all, without_errno)) {
    std::string errnos;
    for (const DispatchCell& cell : cells) errnos += " " + ErrnoName(cell.error);
    rows += row(cells[0], errnos.substr(1));
  }
  return rows;
}

TEST(DispatchMatrixTest, IsWhatItsRecordSays) {
  CMAPSIM_NEEDS_LIBCMAP();
  std::string text =
      "transport,call,occurrence,mode,event_pending,errnos,result,callbacks,event,later_dispatch\n";
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    const auto target = OpenForTest(transport);
    ASSERT_NE(target, nullptr);
    const auto cells = DispatchMatrix(*target);
    ASSERT_TRUE(cells.has_value()) << cells.error();
    text += RowsOf(*cells, transport);
    for (const WrittenCase& one : CompareDispatchCells(*cells)) {
      EXPECT_EQ(one.seen->outcome, "as corosync 3.1.7") << one.detail;
    }
  }
  if (const char* const path = std::getenv("CMAPSIM_RECORD")) std::ofstream(path) << text;
  EXPECT_EQ(text, kDispatchRecordTexts[0].text);
  EXPECT_EQ(text.find("not injected"), text.npos);
}

const CellOutcome kLost = {"CS_ERR_INTERRUPT", "0", "lost", "CS_OK"};
const CellOutcome kDispatched = {"CS_OK", "1", "dispatched", "CS_OK"};

DispatchCell Cell(int error, const CellOutcome* of_corosync) {
  return {LibcCall::recv, 1, 3, error, kDispatchOne, true, kDispatched, of_corosync};
}

TEST(DispatchErrnosTest, FailWithAPlanIfOneCellDiffers) {
  const auto cases = CompareDispatchCells({Cell(EIO, &kDispatched), Cell(EINTR, &kLost)});
  ASSERT_EQ(cases.size(), 1U);
  EXPECT_EQ(cases[0].property, "dispatch-errno/recv/1");
  EXPECT_EQ(cases[0].cases, 2);
  EXPECT_TRUE(cases[0].unlike_corosync);
  EXPECT_EQ(
      cases[0].detail,
      "expected CS_ERR_INTERRUPT, 0 callbacks, event lost, later CS_OK (as in corosync "
      "3.1.7), got CS_OK, 1 callback, event dispatched, later CS_OK; situation: recv call number 1 "
      "fails with EINTR while an event is pending (dispatch mode ONE)");
  ASSERT_TRUE(cases[0].cell.has_value());
  const Plan plan = cases[0].cell->MakePlan();
  ASSERT_EQ(plan.faults.size(), 1U);
  EXPECT_EQ(plan.faults[0].nth, 3);
  EXPECT_EQ(plan.faults[0].number, EINTR);
}

TEST(DispatchErrnosTest, DoNotJudgeACallThatIsNotInTheRecord) {
  const auto cases = CompareDispatchCells({Cell(EINTR, nullptr)});
  ASSERT_EQ(cases.size(), 1U);
  EXPECT_FALSE(cases[0].unlike_corosync);
  EXPECT_EQ(cases[0].seen->conformity, Conformity::kUndocumented);
}

TEST(DispatchTableTest, GroupsErrnosWithEqualOutcomesAndMarksADifference) {
  const std::string text = FormatDispatchTable({Cell(EINTR, &kLost), Cell(EIO, &kDispatched)});
  EXPECT_NE(text.find("    first recv: EINTR\n      event pending, ONE: CS_OK, 1 callback, event "
                      "dispatched, later CS_OK   (corosync 3.1.7: CS_ERR_INTERRUPT, 0 callbacks, "
                      "event lost, later CS_OK)\n"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("    first recv: EIO*\n      event pending, ONE: CS_OK, 1 callback, event "
                      "dispatched, later CS_OK\n"),
            std::string::npos)
      << text;
}

}  // namespace
}  // namespace fixed_cases
}  // namespace cmapsim
