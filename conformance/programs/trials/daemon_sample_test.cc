#include "conformance/programs/trials/daemon_sample.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cerrno>
#include <vector>

namespace cmapsim {
inline namespace programs {
namespace {

std::vector<Trial> FailedAllocations(int64_t count) {
  std::vector<Trial> trials;
  Fault fault;
  fault.kind = FaultKind::kHostErrno;
  fault.call = LibcCall::malloc;
  fault.number = ENOMEM;
  for (fault.nth = 1; fault.nth <= count; ++fault.nth) trials.push_back({{fault}, {}});
  return trials;
}

TEST(Sample, MeetsEachPlace) {
  Baseline baseline;
  for (const int64_t nth : {1, 2, 3, 5001, 9999}) {
    baseline.places.push_back({"app", 100 + nth, LibcCall::malloc, nth, nth});
  }
  std::vector<Trial> trials = FailedAllocations(10'000);
  const Sample sample = KeepSample(baseline, trials);
  EXPECT_EQ(sample.of, 10'000);
  EXPECT_EQ(sample.met, 5);
  EXPECT_LE(trials.size(), 500);
  for (const FirstCallAtSite& place : baseline.places) {
    const auto is_there = [&place](const Trial& one) { return one.faults[0].nth == place.nth; };
    EXPECT_TRUE(std::ranges::any_of(trials, is_there)) << place.nth;
  }
}

TEST(Sample, IsNoneIfAllFaultsAreTaken) {
  std::vector<Trial> trials = FailedAllocations(100);
  EXPECT_EQ(KeepSample(Baseline(), trials).of, 0);
  EXPECT_EQ(trials.size(), 100);
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
