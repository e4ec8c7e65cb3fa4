#include "conformance/programs/judges/judge_run.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace programs {
namespace {

TEST(WhyNotJudged, NamesAFullTrace) {
  ProgramOutcome run;
  run.ending = RunEnding::Parse("exit 0");
  EXPECT_EQ(WhyNotJudged({}, run), "");
  run.ending = RunEnding::Parse("limit trace");
  EXPECT_TRUE(WhyNotJudged({}, run).ends_with("the trace is full"));
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
