#include "sim/world/kernel/scheduling/timer_times.h"

#include <gtest/gtest.h>

#include <array>

namespace cmapsim {
inline namespace kernel {
namespace {

Timer TimerAt(Nanos due, Nanos interval = 0) {
  Timer timer = {};
  timer.pid = 7;
  timer.due = due;
  timer.interval = interval;
  return timer;
}

TEST(TimerTimes, AFreeTimerIsNeverDue) {
  std::array timers = {TimerAt(30), TimerAt(10), TimerAt(20)};
  EXPECT_EQ(FirstDueOf(timers), 10);
  timers[1].pid = 0;
  EXPECT_EQ(FirstDueOf(timers), 20);
  EXPECT_EQ(FirstDueOf({}), kNever);
}

TEST(TimerTimes, ALateTimerKeepsItsPhaseAndCountsWhatItMissed) {
  Timer timer = TimerAt(100, 10);
  BeginNextPeriod(timer, 100, /*is_pending=*/false);
  EXPECT_EQ(timer.due, 110);
  EXPECT_EQ(timer.overruns, 0);
  BeginNextPeriod(timer, 145, /*is_pending=*/false);
  EXPECT_EQ(timer.due, 150);
  EXPECT_EQ(timer.overruns, 3);
}

TEST(TimerTimes, OverrunsAddUpUntilTheSignalIsTaken) {
  Timer timer = TimerAt(100, 10);
  BeginNextPeriod(timer, 120, /*is_pending=*/false);
  BeginNextPeriod(timer, 130, /*is_pending=*/true);
  EXPECT_EQ(timer.overruns, 3);
  BeginNextPeriod(timer, 140, /*is_pending=*/false);
  EXPECT_EQ(timer.overruns, 0);
}

// DELAYTIMER_MAX of timer_getoverrun(2).
TEST(TimerTimes, OverrunsStopAtTheGreatestInt) {
  Timer timer = TimerAt(0, 1);
  BeginNextPeriod(timer, kHour, /*is_pending=*/false);
  EXPECT_EQ(timer.overruns, INT32_MAX);
}

}  // namespace
}  // namespace kernel
}  // namespace cmapsim
