#include "sim/world/kernel/shared/thread.h"

#include <gtest/gtest.h>

#include <initializer_list>

namespace cmapsim {
inline namespace kernel {
namespace {

using enum State;

// Whether a new thread can go through these states.
bool Follows(std::initializer_list<State> states) {
  CheckedState state;
  for (const State next : states) {
    const State before = state;
    const bool changes = state.ChangeTo(next);
    EXPECT_EQ(state, changes ? next : before);
    if (!changes) return false;
  }
  return true;
}

TEST(ThreadState, FollowsTheLifeOfAThreadAndOfAVfork) {
  EXPECT_TRUE(Follows({kReady, kRuns, kWaits, kRuns, kReady, kRuns, kFree, kReady}));
  EXPECT_TRUE(Follows({kRuns, kLends, kReady, kRuns}));
  EXPECT_TRUE(Follows({kRuns, kLends, kRuns}));
}

TEST(ThreadState, OfLiveThreadsOnlyOneThatRunsBeginsToWaitOrToLend) {
  for (const State state : {kReady, kWaits, kLends}) {
    EXPECT_FALSE(Follows({kRuns, state, kWaits}));
    EXPECT_FALSE(Follows({kRuns, state, kLends}));
  }
}

// A wake sets `needs_poll`, and the thread itself then finds out whether its wait is over.
TEST(ThreadState, NobodyMakesAThreadReadyThatWaits) {
  EXPECT_FALSE(Follows({kRuns, kWaits, kReady}));
}

TEST(ThreadState, AThreadCanBeKilledInEachStateAndGetsItBackIfExecveFails) {
  for (const State state : {kReady, kRuns, kWaits, kLends})
    EXPECT_TRUE(Follows({kRuns, state, kFree, state}));
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
