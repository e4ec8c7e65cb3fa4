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

}  // namespace
}  // namespace programs
}  // namespace cmapsim
