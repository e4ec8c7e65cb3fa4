// The virtual clock, and the timers that go off by it.
//
// Reading the clock costs virtual time, so that a program which waits for a clock comes to an end.
#pragma once

#include <signal.h>
#include <sys/time.h>
#include <time.h>

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// The unit of times in /proc, and of times(2).
inline constexpr Nanos kClockTick = 10 * kMillisecond;

// clock_gettime(2) on the virtual clock. It charges the thread for the read.
[[nodiscard]] timespec ReadClock(int clock);

// What CLOCK_REALTIME shows, at no cost.
[[nodiscard]] Nanos DateNow();
// What CLOCK_BOOTTIME shows to the programs of a node, at no cost.
[[nodiscard]] Nanos UptimeOf(int node);
// The virtual CPU time used before this process was forked, which its CPU clocks leave out.
[[nodiscard]] Nanos& CpuTimeBeforeFork();
// Whether Linux would accept this clock id or time value.
[[nodiscard]] bool IsClock(int clock);
[[nodiscard]] bool IsTime(const timespec& time);
[[nodiscard]] bool IsTime(const itimerspec& spec);

// Whether the clock counts the processor time of a process or thread.
[[nodiscard]] bool IsCpuTimeClock(int clock);
// "CLOCK_PROCESS_CPUTIME_ID" or "CLOCK_THREAD_CPUTIME_ID", for such a clock.
[[nodiscard]] std::string_view NameOfCpuTimeClock(int clock);
// Ends the world, because computation takes no virtual time, and so such a timer would be wrong.
[[noreturn]] void RefuseCpuTimer(std::string_view function, std::string_view clock);

// At most 146 years, so that the result can be added to an instant.
[[nodiscard]] Nanos NanosOf(const timespec& time);
[[nodiscard]] Nanos NanosOf(const timeval& time);
// Now plus `duration`; kNever for a null pointer.
[[nodiscard]] Nanos After(const timespec* duration);
[[nodiscard]] Nanos AfterMs(int64_t duration_ms);  // negative: never
// The virtual instant at which this clock shows `time`.
[[nodiscard]] Nanos AtTime(int clock, const timespec& time);

// The first instant at which a timer is due.
[[nodiscard]] Nanos NextTimer();
// As NextTimer, but without the periodic timers that can only count overruns until a thread runs.
[[nodiscard]] Nanos NextTimerWithEffect();
// Sends the signals of all timers that are due. Descriptors are made ready by their own process.
void FireTimers();
// Marks a timerfd as expired. It is not due again before somebody has read it.
void Expire(Timer& timer);

// This process's timer with that id, or null. `descriptor`: the id is that of a timerfd.
[[nodiscard]] Timer* FindTimer(int id, bool descriptor);
// Returns a free entry. Ends the world if the table is full.
[[nodiscard]] Timer& NewTimer();
void FreeTimer(Timer& timer);

// An itimerspec in nanoseconds: the time until a timer expires, and its period.
struct TimerSetting {
  Nanos left;  // 0: not set; below 0: it was due so long ago
  Nanos interval;
};
// The clock of a timerfd from before the world. SettingOf guesses it from the size of the time.
inline constexpr int kUnknownClock = INT32_MAX;
// Converts an itimerspec. `absolute`: its value is a time of `clock`, and not a duration.
[[nodiscard]] TimerSetting SettingOf(const itimerspec& spec, bool absolute, int clock);
[[nodiscard]] itimerspec SpecOf(TimerSetting setting);
// Sets a timer of this process that sends a signal, and returns how it was set. Of `timer`, the
// caller fills in what the timer does.
TimerSetting SetTimer(Timer timer, TimerSetting setting);
// The current setting of this process's signal timer with that id. All zeros if it is not set.
[[nodiscard]] TimerSetting TimerOf(int id);
// timer_getoverrun(2) for this process's timer with that id.
[[nodiscard]] int OverrunsOf(int id);
// Fills in si_overrun, if a timer has sent the signal.
void AddOverruns(siginfo_t& information);

// A virtual random number: the same numbers in each run.
[[nodiscard]] uint64_t RandomNumber();

// The vDSO reads the real clocks without a system call. This puts a copy of it at `copy` whose
// functions jump to ours, and returns its address, or 0 if there is no vDSO.
[[nodiscard]] uint64_t CopyVdso(const char* vdso, uint64_t copy);
// Acts as the program's sched_yield(2). It is for kernel functions that the program calls directly,
// without a system call (calls/imports.h).
void YieldAsProgram();
// Charges the thread `duration` of virtual time, during which others run. It is for kernel
// functions that the program calls directly.
void WorkAsProgram(Nanos duration);

}  // namespace kernel
}  // namespace cmapsim
