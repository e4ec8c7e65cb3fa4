// The clocks and processors of the machine. Nothing that they say may reach a trace.
#pragma once

#include <sched.h>
#include <time.h>

#include <cerrno>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace core {

// Asks the C library: a process of a world gets the world's time.
[[nodiscard]] inline Nanos RealNow(clockid_t clock = CLOCK_MONOTONIC) {
  timespec now = {};
  clock_gettime(clock, &now);
  return now.tv_sec * kSecond + now.tv_nsec;
}

// Sleeps by a system call, on whichever clock the process has.
inline void SleepReally(Nanos duration_ns) {
  timespec left = {duration_ns / kSecond, duration_ns % kSecond};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

// The nth of the processors that this thread may use, counted round. -1: `job` is negative, or the
// kernel does not say.
[[nodiscard]] inline int ProcessorOf(int job) {
  cpu_set_t allowed;
  if (job < 0 || sched_getaffinity(0, sizeof allowed, &allowed) != 0) return -1;
  int left = job % CPU_COUNT(&allowed);
  int processor = 0;
  while (!CPU_ISSET(processor, &allowed) || left-- > 0) ++processor;
  return processor;
}

}  // namespace core
}  // namespace cmapsim
