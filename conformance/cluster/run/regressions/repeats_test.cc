#include "conformance/cluster/run/regressions/repeats.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace cluster {
namespace {

VariationCounter CounterWithEachNthFailing(int64_t nth) {
  return [nth](int64_t first, int64_t end) {
    return RepeatedRuns{end - first, end / nth - first / nth};
  };
}

TEST(CountOnBoth, GoesOnOnlyIfTheBuildAloneHasFailedButTooSeldom) {
  const VariationCounter clean = CounterWithEachNthFailing(1000);
  EXPECT_EQ(CountOnBoth(CounterWithEachNthFailing(2), clean).on_build.runs, 24);
  EXPECT_EQ(CountOnBoth(CounterWithEachNthFailing(8), CounterWithEachNthFailing(20)).on_build.runs,
            24);
  EXPECT_EQ(CountOnBoth(clean, clean).on_build.runs, 24);
  EXPECT_EQ(CountOnBoth(clean, clean, /*is_common=*/true).on_build.runs, 96);
  const auto [build, reference] = CountOnBoth(CounterWithEachNthFailing(8), clean);
  EXPECT_EQ(build.showing, 12);
  EXPECT_EQ(reference.runs, 96);
  EXPECT_TRUE(build.Exceed(reference));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
