#include "sim/plan/ending/run_ending.h"

#include <gtest/gtest.h>

#include <csignal>

namespace cmapsim {
inline namespace plan {
namespace {

TEST(RunEnding, HasTheFieldOfItsKind) {
  EXPECT_EQ(RunEnding::Parse("exit 3").status, 3);
  EXPECT_EQ(RunEnding::Parse("crash SIGSEGV").signal, SIGSEGV);
  EXPECT_EQ(RunEnding::Parse("stall poll").waits_in, "poll");
  EXPECT_EQ(RunEnding::Parse("limit trace").limit, RunLimit::kTrace);
  EXPECT_EQ(RunEnding::Parse("limit real-time").limit, RunLimit::kRealTime);
  EXPECT_EQ(RunEnding::Parse("limit memory").limit, RunLimit::kMemory);
  EXPECT_EQ(RunEnding::Parse("limit calls").limit, RunLimit::kOther);
}

TEST(RunEnding, HasNoFieldOfAnotherKind) {
  EXPECT_FALSE(RunEnding::Parse("crash 40").status);
  EXPECT_FALSE(RunEnding::Parse("exit longjmp").status);
  EXPECT_FALSE(RunEnding::Parse("deadlock SIGSTOP").signal);
  EXPECT_FALSE(RunEnding::Parse("livelock processes").limit);
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
