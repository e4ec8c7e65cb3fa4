// The clocks and processors of the machine. Nothing that they say may reach a trace.
#pragma once

#include <sched.h>
#include <time.h>

#include <cerrno>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace core {

// Reads a clock with clock_gettime. A process in a world gets the world's virtual time.
[[nodiscard]] inline Nanos RealNow(clockid_t clock = CLOCK_MONOTONIC) {
  timespec now = {};
  clock_gettime(clock, &now);
  return now.tv_sec * kSecond + now.tv_nsec;
}

// Sleeps with nanosleep, and resumes after signals. In a world the time is virtual.
inline void SleepReally(Nanos duration_ns) {
  timespec left = ToTimespec(duration_ns);
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

// Counts the CPUs that this thread may use.
[[nodiscard]] inline int CountUsableCpus() {
  cpu_set_t allowed;
  return sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? CPU_COUNT(&allowed) : 1;
}

// Chooses a CPU for the parallel job with this index, round-robin among those that this thread may
// use. Returns -1 if `job` is negative or the affinity cannot be read.
[[nodiscard]] inline int CpuForJob(int job) {
  cpu_set_t allowed;
  if (job < 0 || sched_getaffinity(0, sizeof allowed, &allowed) != 0) return -1;
  int left = job % CPU_COUNT(&allowed);
  int processor = 0;
  while (!CPU_ISSET(processor, &allowed) || left-- > 0) ++processor;
  return processor;
}

}  // namespace core
}  // namespace cmapsim
