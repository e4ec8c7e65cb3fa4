#include "sim/kernel/run_queue.h"

#include <gtest/gtest.h>

#include <array>

namespace cmapsim {
inline namespace kernel {
namespace {

class RunQueueTest : public ::testing::Test {
 protected:
  Thread& Waiting(size_t index, Nanos deadline) {
    threads_[index].state = State::kWaits;
    threads_[index].deadline = deadline;
    return threads_[index];
  }
  [[nodiscard]] RunQueue At(Nanos now) const { return {threads_, nodes_, now}; }

  std::array<Thread, 4> threads_ = {};
  std::array<Machine, 2> nodes_ = {};
};

TEST_F(RunQueueTest, AThreadThatWaitsRunsOnlyAfterAWake) {
  Thread& thread = Waiting(0, kNever);
  EXPECT_FALSE(At(0).CanRun(thread));
  EXPECT_EQ(At(0).FirstDue().thread, -1);
  thread.needs_poll = true;
  EXPECT_TRUE(At(0).CanRun(thread));
}

TEST_F(RunQueueTest, OfEqualDeadlinesTheLowestIndexIsFirst) {
  Waiting(0, 9);
  Waiting(2, 5);
  Waiting(3, 5);
  EXPECT_EQ(At(0).FirstDue().thread, 2);
  EXPECT_EQ(At(0).FirstDue().at, 5);
}

TEST_F(RunQueueTest, AFrozenNodeDelaysItsThreadsOnly) {
  Thread& frozen = Waiting(0, 5);
  frozen.node = 1;
  frozen.needs_poll = true;
  nodes_[1].frozen_until = 20;
  EXPECT_FALSE(At(19).CanRun(frozen));
  EXPECT_TRUE(At(20).CanRun(frozen));
  EXPECT_EQ(At(0).FirstDue().at, 20);
  Waiting(1, 10);
  EXPECT_EQ(At(0).FirstDue().thread, 1);
}

TEST_F(RunQueueTest, AStoppedThreadIsNeverDue) {
  Waiting(0, 5).stopped = true;
  EXPECT_EQ(At(10).FirstDue().at, kNever);
}

TEST_F(RunQueueTest, EachInvariantIsNamed) {
  Waiting(0, 5);
  EXPECT_EQ(At(7).BrokenBySwitch(0, 7), "");
  EXPECT_EQ(At(6).BrokenBySwitch(0, 7), "time has gone back");
  EXPECT_EQ(At(7).BrokenBySwitch(1, 7), "the next thread cannot run");
  threads_[3].state = State::kRuns;
  EXPECT_EQ(At(7).BrokenBySwitch(0, 7), "two threads would run");
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
