#include "conformance/programs/trials/moved_trials.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cerrno>

namespace cmapsim {
inline namespace programs {
namespace {

Fault FailingMalloc(int64_t nth) {
  return {.kind = FaultKind::kHostErrno, .call = LibcCall::malloc, .nth = nth, .number = ENOMEM};
}

std::vector<Trial> MovedAmongMallocs(const Trial& trial, int64_t mallocs) {
  Occurrences counts;
  counts.calls[static_cast<size_t>(LibcCall::malloc)] = mallocs;
  return MovedTrials({}, counts).Of(trial);
}

TEST(MovedTrials, PutAFaultAtEachOtherPoint) {
  EXPECT_EQ(MovedAmongMallocs({{FailingMalloc(2)}, {}}, 3),
            (std::vector<Trial>{{{FailingMalloc(1)}, {}}, {{FailingMalloc(3)}, {}}}));
  EXPECT_TRUE(MovedAmongMallocs({{FailingMalloc(2)}, {}}, 0).empty());
}

TEST(MovedTrials, MoveTheFaultsOfAPairIndependently) {
  const auto moved = MovedAmongMallocs({{FailingMalloc(2), FailingMalloc(4)}, {}}, 10);
  EXPECT_EQ(std::ranges::count(moved, Trial{{FailingMalloc(2), FailingMalloc(7)}, {}}), 1);
  EXPECT_EQ(std::ranges::count(moved, Trial{{FailingMalloc(10), FailingMalloc(12)}, {}}), 1);
}

TEST(MovedTrials, MoveTheStartOfALastingFault) {
  Fault lasting = FailingMalloc(1);
  lasting.from = 2;
  const auto moved = MovedAmongMallocs({{lasting}, {}}, 3);
  ASSERT_EQ(moved.size(), 2U);
  EXPECT_EQ(moved.back().faults.front().from, 3);
}

TEST(MovedTrials, SearchTheWholeRunIfTheFunctionIsGone) {
  Baseline baseline;
  baseline.run.trace = "0 > 1 get_string key=a.b\n0 < 1 CS_OK\n";
  EXPECT_EQ(FunctionToSearch({{}, "cmap_get_string"}, baseline), "cmap_get_string");
  EXPECT_EQ(FunctionToSearch({{}, "cmap_get"}, baseline), std::nullopt);
}

// Returns the counts of two runs with one finding's fault, the first of which misses its point.
SweepCounts CountsAfterMove(const std::string& not_taken_after_move) {
  const Baseline baseline;
  Occurrences points;
  points.calls[static_cast<size_t>(LibcCall::malloc)] = 1;
  const std::vector<EarlierFinding> earlier = {{{{FailingMalloc(9)}, {}}}};
  RepeatedFindings again(earlier, baseline, points);
  again.NoteRun(0, earlier[0].trial, {}, /*has_finding=*/false, "nth=9");
  again.NoteRun(1, again.MoveTrials(1).at(0), {}, /*has_finding=*/false, not_taken_after_move);
  SweepCounts counts = {.faults = 2, .runs = 2, .taken = 2, .not_taken = {}};
  again.CountMisses(counts);
  return counts;
}

TEST(RepeatedFindings, AreCompleteOnlyIfARunHadTheFaults) {
  EXPECT_TRUE(CountsAfterMove("").Complete());
  EXPECT_EQ(CountsAfterMove("").taken, 1);
  EXPECT_FALSE(CountsAfterMove("nth=1").Complete());
  EXPECT_EQ(CountsAfterMove("nth=1").not_taken, std::vector<std::string>{"nth=9"});
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
