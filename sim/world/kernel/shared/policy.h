// How the scheduler (sim/world/kernel/scheduler.h) charges and orders threads. The kernel does not
// know what a world is for: whoever starts one chooses these values.
#pragma once

#include <cstdint>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace kernel {

// What a poll without a timeout costs if it finds nothing several times in a row. libqb polls like
// that through the last millisecond of a timer.
enum class EmptyPolls : uint8_t { kDouble, kFree, kWaitForMillisecond };

// What the service's work costs in virtual time, and when it runs. All zeros: it takes no time, and
// is never preempted.
struct SchedulingPolicy {
  // For the threads that are not of the program.
  uint64_t calls_per_slice = 0;  // 0: they are never preempted
  Nanos slice_cost_ns = 0;
  Nanos spin_backoff_max_ns = 0;  // 0: a thread that spins is not slowed
  Nanos clock_read_cost_ns = 0;
  uint64_t free_clock_reads = 0;   // this many reads after each wait cost nothing
  Nanos counter_read_cost_ns = 0;  // rdtsc

  EmptyPolls empty_polls = EmptyPolls::kDouble;
  // After each call of the program the service does all that it can.
  bool service_runs_first = false;
  // Charges time for calls even when threads only wake each other, which would stop the clock.
  bool charges_busy_threads = false;
  // The bound of virtual time counts from the last event, and not from the program's start.
  bool bound_follows_events = false;
  // For how long the service goes on after the world has stopped the program
  // (sim/world/kernel/closing.h). 0: the world ends at once.
  Nanos grace_ns = 0;
};

// A real daemon waits busily for its own timers, so its work must take time.
inline constexpr SchedulingPolicy kDaemonPolicy = {.calls_per_slice = 200,
                                                   .slice_cost_ns = 200 * kMicrosecond,
                                                   .clock_read_cost_ns = 100,
                                                   .counter_read_cost_ns = 10};

// Only waits take time, and a slice is so long that only a busy wait uses it up.
inline constexpr SchedulingPolicy kFreeWorkPolicy = {
    .calls_per_slice = 4'000,
    .slice_cost_ns = 100 * kMillisecond,
    .clock_read_cost_ns = 100,
    .free_clock_reads = 4'000,
    .empty_polls = EmptyPolls::kWaitForMillisecond};

}  // namespace kernel
}  // namespace cmapsim
