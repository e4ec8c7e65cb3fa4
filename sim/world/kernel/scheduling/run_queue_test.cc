#include "sim/world/kernel/scheduling/run_queue.h"

#include <gtest/gtest.h>

#include <array>

namespace cmapsim {
inline namespace kernel {
namespace {

class RunQueueTest : public ::testing::Test {
 protected:
  void Put(size_t index, State state) {
    threads_[index].state = {};
    ASSERT_TRUE(threads_[index].state.ChangeTo(state));
  }
  Thread& Waiting(size_t index, Nanos deadline) {
    Put(index, State::kWaits);
    threads_[index].deadline = deadline;
    return threads_[index];
  }
  [[nodiscard]] RunQueue At(Nanos now) { return {threads_, waits_, nodes_, now}; }

  std::array<Thread, 100> threads_ = {};
  WaitIndex waits_ = {};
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

TEST_F(RunQueueTest, TheNextThreadIsFoundRoundRobin) {
  for (const size_t index : {3, 31, 32, 99}) Put(index, State::kReady);
  EXPECT_EQ(At(0).NextAfter(3), 31);
  EXPECT_EQ(At(0).NextAfter(31), 32);
  EXPECT_EQ(At(0).NextAfter(32), 99);
  EXPECT_EQ(At(0).NextAfter(99), 3);
}

TEST_F(RunQueueTest, TheIndexChangesNoAnswer) {
  WaitIndex none = {};
  uint64_t random = 1;
  for (int i = 0; i < 5000; ++i) {
    random = random * 6364136223846793005 + 1442695040888963407;
    const size_t index = (random >> 33) % threads_.size();
    Thread& thread = Waiting(index, i + static_cast<Nanos>(random >> 58));
    thread.needs_poll = (random >> 20) % 200 == 0;
    waits_.Add(static_cast<int>(index), thread.deadline);
    if (thread.needs_poll) waits_.Remove(static_cast<int>(index));
    const RunQueue plain(threads_, none, nodes_, 0);
    ASSERT_EQ(At(0).FirstDue().thread, plain.FirstDue().thread);
    ASSERT_EQ(At(0).NextAfter(i % 100), plain.NextAfter(i % 100));
  }
}

TEST_F(RunQueueTest, TheIndexLeavesOutThreadsThatWaitLonger) {
  for (int index = 0; index < 100; ++index) waits_.Add(index, index == 70 ? 5 : 50);
  int visited = 0;
  waits_.ForEachDueBefore(10, 100, [&](int /*index*/) { ++visited; });
  EXPECT_EQ(visited, 1);
  EXPECT_EQ(waits_.FindNotWaiting(0, 100, [](int /*index*/) { return true; }), -1);
}

TEST_F(RunQueueTest, EachInvariantIsNamed) {
  Waiting(0, 5);
  EXPECT_EQ(At(7).InvariantBrokenBySwitch(0, 7), "");
  EXPECT_EQ(At(6).InvariantBrokenBySwitch(0, 7), "time went backwards");
  EXPECT_EQ(At(7).InvariantBrokenBySwitch(1, 7), "the next thread is not runnable");
  Put(3, State::kRuns);
  EXPECT_EQ(At(7).InvariantBrokenBySwitch(0, 7), "two threads would run at the same time");
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
