// Calls that read clocks and set timers.
#include <signal.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/times.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/work.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr int kAlarm = -1;  // the id of the timer of alarm and setitimer

// The timers of timer_create, with the signal that each sends. An entry with another pid counts as
// free, so a child inherits none.
std::array<Timer, kMostTimers> program_timers;

bool IsValid(const timeval& time) {
  return time.tv_sec >= 0 && time.tv_usec >= 0 && time.tv_usec < kSecond / kMicrosecond;
}

itimerval ValueOf(TimerSetting setting) {
  const itimerspec spec = SpecOf(setting);
  return {.it_interval = {spec.it_interval.tv_sec, spec.it_interval.tv_nsec / 1000},
          .it_value = {spec.it_value.tv_sec, spec.it_value.tv_nsec / 1000}};
}

Timer AlarmTimer() {
  Timer timer = {};
  timer.id = kAlarm;
  timer.signal = SIGALRM;
  return timer;
}

Timer* ProgramTimer(int id) {
  if (id < 0 || id >= kMostTimers) return nullptr;
  Timer& timer = program_timers[static_cast<size_t>(id)];
  return timer.pid == Me().pid ? &timer : nullptr;
}

}  // namespace

long GetResolution(Call& call) {
  constexpr Nanos kTickOfDebian = 4 * kMillisecond;
  const int clock = call.Int(0);
  if (!IsClock(clock)) return -EINVAL;
  const bool coarse = clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE;
  if (auto* const time = call.Pointer<timespec>(1)) *time = ToTimespec(coarse ? kTickOfDebian : 1);
  return 0;
}

long ClockGettime(Call& call) {
  if (!IsClock(call.Int(0))) return -EINVAL;
  if (const uint64_t request = CountReading()) EndTurn(request);
  *call.Pointer<timespec>(1) = ReadClock(call.Int(0));
  return 0;
}

long GetTimeOfDay(Call& call) {
  const timespec now = ReadClock(CLOCK_REALTIME);
  if (auto* const time = call.Pointer<timeval>(0)) *time = {now.tv_sec, now.tv_nsec / 1000};
  return 0;
}

long GetTime(Call& call) {
  const time_t now = ReadClock(CLOCK_REALTIME).tv_sec;
  if (auto* const time = call.Pointer<time_t>(0)) *time = now;
  return now;
}

// Real processor time would differ from run to run. So the times are zero, except for the fixed
// user time of the node (Machine::head_start).
long GetUsage(Call& call) {
  rusage usage = {};
  usage.ru_utime.tv_usec = MachineAt(Me().node).head_start / kMicrosecond;
  usage.ru_maxrss = LargestResidentKib(call.Int(0));
  *call.Pointer<rusage>(1) = usage;
  return 0;
}

long GetTimes(Call& call) {
  if (auto* const times = call.Pointer<tms>(0))
    *times = {NanosOf(ReadClock(CLOCK_PROCESS_CPUTIME_ID)) / kClockTick, 0, 0, 0};
  return NanosOf(ReadClock(CLOCK_MONOTONIC)) / kClockTick;
}

long SetAlarm(Call& call) {
  const auto seconds = static_cast<Nanos>(call.arguments[0] & 0xffffffff);
  const TimerSetting before = SetTimer(AlarmTimer(), {seconds * kSecond, 0});
  // Linux rounds to the nearest second, but never to 0.
  return before.left == 0 ? 0 : std::max<Nanos>((before.left + kSecond / 2) / kSecond, 1);
}

long SetIntervalTimer(Call& call) {
  if (call.Int(0) < ITIMER_REAL || call.Int(0) > ITIMER_PROF) return -EINVAL;
  const auto* const value = call.Pointer<itimerval>(1);
  if (value != nullptr && !(IsValid(value->it_value) && IsValid(value->it_interval)))
    return -EINVAL;
  TimerSetting setting = {};
  if (value != nullptr) setting = {NanosOf(value->it_value), NanosOf(value->it_interval)};
  if (call.Int(0) != ITIMER_REAL && setting.left != 0) {
    RefuseCpuTimer("setitimer", call.Int(0) == ITIMER_PROF ? "ITIMER_PROF" : "ITIMER_VIRTUAL");
  }
  const TimerSetting before =
      call.Int(0) == ITIMER_REAL ? SetTimer(AlarmTimer(), setting) : TimerSetting();
  if (auto* const old = call.Pointer<itimerval>(2)) *old = ValueOf(before);
  return 0;
}

long GetIntervalTimer(Call& call) {
  if (call.Int(0) < ITIMER_REAL || call.Int(0) > ITIMER_PROF) return -EINVAL;
  *call.Pointer<itimerval>(1) =
      ValueOf(call.Int(0) == ITIMER_REAL ? TimerOf(kAlarm) : TimerSetting{});
  return 0;
}

long CreateTimer(Call& call) {
  if (!IsClock(call.Int(0))) return -EINVAL;
  for (int id = 0; id < kMostTimers; ++id) {
    Timer& timer = program_timers[static_cast<size_t>(id)];
    if (timer.pid == Me().pid) continue;
    const auto* const event = call.Pointer<sigevent>(1);
    const bool silent = event != nullptr && event->sigev_notify == SIGEV_NONE;
    if (event != nullptr && !silent && (event->sigev_signo < 1 || event->sigev_signo > 64)) {
      return -EINVAL;
    }
    timer = {};
    timer.id = id;
    timer.clock = call.Int(0);
    timer.signal = event == nullptr ? SIGALRM : silent ? -1 : event->sigev_signo;
    timer.tells = true;
    timer.value = event == nullptr ? static_cast<uint64_t>(id)
                                   : reinterpret_cast<uint64_t>(event->sigev_value.sival_ptr);
    if (event != nullptr && event->sigev_notify == SIGEV_THREAD_ID) {
      timer.tid = PidFor(event->_sigev_un._tid);
      const Thread* const thread = LivingThread(timer.tid);
      if (thread == nullptr || thread->pid != Me().pid) return -EINVAL;
    }
    timer.pid = Me().pid;
    *call.Pointer<int>(2) = id;
    return 0;
  }
  return -EAGAIN;
}

long SetProgramTimer(Call& call) {
  const Timer* const timer = ProgramTimer(call.Int(0));
  if (timer == nullptr) return -EINVAL;
  const bool absolute = (call.Int(1) & TIMER_ABSTIME) != 0;
  if (call.arguments[2] == 0) return -EINVAL;
  const itimerspec spec = *call.Pointer<itimerspec>(2);
  if (!IsTime(spec)) return -EINVAL;
  const TimerSetting setting = SettingOf(spec, absolute, timer->clock);
  if (IsCpuTimeClock(timer->clock) && setting.left != 0)
    RefuseCpuTimer("timer_settime", NameOfCpuTimeClock(timer->clock));
  const TimerSetting before = SetTimer(*timer, setting);
  if (auto* const old = call.Pointer<itimerspec>(3)) *old = SpecOf(before);
  return 0;
}

long GetProgramTimer(Call& call) {
  if (ProgramTimer(call.Int(0)) == nullptr) return -EINVAL;
  *call.Pointer<itimerspec>(1) = SpecOf(TimerOf(call.Int(0)));
  return 0;
}

long GetOverruns(Call& call) {
  return ProgramTimer(call.Int(0)) == nullptr ? -EINVAL : OverrunsOf(call.Int(0));
}

long DeleteTimer(Call& call) {
  Timer* const timer = ProgramTimer(call.Int(0));
  if (timer == nullptr) return -EINVAL;
  SetTimer(*timer, {});
  timer->pid = 0;
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
