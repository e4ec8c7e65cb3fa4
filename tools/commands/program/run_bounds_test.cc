#include "tools/commands/program/run_bounds.h"

#include <gtest/gtest.h>

#include "sim/core/machine/sizes.h"
#include "tools/commands/core/exit_status.h"

namespace cmapsim {
inline namespace tools {
namespace {

TEST(RunBounds, ComeFromTheUserThenThePlanThenTheDefault) {
  Plan plan;
  auto bounds = BoundsOf({}, plan, false);
  ASSERT_TRUE(bounds);
  EXPECT_EQ(bounds->until_ns, 30 * kDay);
  EXPECT_EQ(bounds->until_by, TimeBoundSource::kDefault);
  EXPECT_EQ(bounds->call_limit, 20'000'000u);
  EXPECT_EQ(bounds->cpu_limit_ns, 60 * kSecond);
  EXPECT_EQ(bounds->real_limit_ns, 600 * kSecond);
  EXPECT_EQ(bounds->output_limit, uint64_t{1} << 30);
  plan.horizon_ns = 2 * kHour;
  bounds = BoundsOf({}, plan, false);
  EXPECT_EQ(bounds->until_ns, 2 * kHour);
  EXPECT_EQ(bounds->until_by, TimeBoundSource::kPlan);
  bounds = BoundsOf({.until = "3h", .real_limit = "1s", .output_limit = "2MiB"}, plan, false);
  EXPECT_EQ(bounds->until_ns, 3 * kHour);
  EXPECT_EQ(bounds->until_by, TimeBoundSource::kUser);
  EXPECT_EQ(bounds->real_limit_ns, kSecond);
  EXPECT_EQ(bounds->output_limit, uint64_t{2} << 20);
}

// With --real-time, only a requested bound of real time applies.
TEST(RunBounds, HaveNoDefaultForRealTimeWithRealTime) {
  EXPECT_EQ(BoundsOf({}, Plan(), true)->real_limit_ns, 0);
  EXPECT_EQ(BoundsOf({.real_limit = "5s"}, Plan(), true)->real_limit_ns, 5 * kSecond);
}

int StatusOf(const std::string& ending, TimeBoundSource by = TimeBoundSource::kDefault) {
  RunResult run;
  run.ending = RunEnding::Parse(ending);
  RunBounds bounds;
  bounds.until_by = by;
  return StatusOfEnding(run, bounds);
}

TEST(RunBounds, StatusTellsTheCause) {
  EXPECT_EQ(StatusOf("exit 0"), kConforms);
  EXPECT_EQ(StatusOf("exit 7"), kFinding);
  EXPECT_EQ(StatusOf("crash SIGABRT"), kFinding);
  EXPECT_EQ(StatusOf("until", TimeBoundSource::kUser), kConforms);
  EXPECT_EQ(StatusOf("until", TimeBoundSource::kPlan), kFinding);
  EXPECT_EQ(StatusOf("until"), kFinding);
  EXPECT_EQ(StatusOf("limit output"), kFinding);
  EXPECT_EQ(StatusOf("limit cpu-time"), kFinding);
  EXPECT_EQ(StatusOf("limit trace"), kProblem);
  EXPECT_EQ(StatusOf("limit real-time"), kProblem);
}

TEST(RunBounds, DurationsAreRounded) {
  EXPECT_EQ(RoundedDuration(0), "0");
  EXPECT_EQ(RoundedDuration(41 * kMicrosecond), "0");
  EXPECT_EQ(RoundedDuration(10 * kMillisecond + 7), "10ms");
  EXPECT_EQ(RoundedDuration(4 * kDay + 41), "4d");
  EXPECT_EQ(RoundedDuration(1500 * kMillisecond + 999'999), "1500ms");
}

TEST(RunBounds, SizesHaveUnitsOf1024) {
  EXPECT_EQ(ParseSize("17"), 17u);
  EXPECT_EQ(ParseSize("64KiB"), 65'536u);
  EXPECT_EQ(ParseSize("0"), 0u);
  for (const char* const wrong : {"", "KiB", "-1", "1 GiB", "1GB", "17179869184GiB"}) {
    EXPECT_EQ(ParseSize(wrong), std::nullopt) << wrong;
  }
  EXPECT_EQ(FormatSize(uint64_t{1} << 30), "1 GiB");
  EXPECT_EQ(FormatSize(1'000), "1000 bytes");
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
