// Converts and checks the times that client code passes, as Linux and the C library check them.
#pragma once

#include <sys/time.h>

#include <cstdint>
#include <ctime>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace calls {

[[nodiscard]] inline bool IsRealtime(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_ALARM ||
         clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

// The clocks of clock_gettime(2). Numbers below 0 are clocks of a process or thread.
[[nodiscard]] inline bool IsClock(clockid_t clock) {
  constexpr clockid_t kRemoved = 10;  // CLOCK_SGI_CYCLE
  return clock <= CLOCK_TAI && clock != kRemoved;
}

// The clocks until which the C library's locks, conditions and semaphores wait.
[[nodiscard]] inline bool IsWaitClock(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC;
}

// What the C library checks of an absolute time. One before 1970 is just over.
[[nodiscard]] inline bool HasNanos(const struct timespec* t) {
  return t == nullptr || (t->tv_nsec >= 0 && t->tv_nsec < kSecond);
}

// What the kernel checks.
[[nodiscard]] inline bool IsTime(const struct timespec& t) { return t.tv_sec >= 0 && HasNanos(&t); }
[[nodiscard]] inline bool IsTimeout(const struct timespec* t) { return t == nullptr || IsTime(*t); }

// Returns at most the longest time that virtual time can hold.
[[nodiscard]] inline Nanos ToNanos(const struct timespec& t) {
  constexpr Nanos kFarthest = INT64_MAX / 4;
  constexpr time_t kMost = kFarthest / kSecond;
  return t.tv_sec >= kMost    ? kFarthest
         : t.tv_sec <= -kMost ? -kFarthest
                              : t.tv_sec * kSecond + t.tv_nsec;
}

// How long a call may wait; -1: without end.
[[nodiscard]] inline Nanos TimeoutOf(const timespec* timeout) {
  return timeout == nullptr ? -1 : ToNanos(*timeout);
}
[[nodiscard]] inline Nanos TimeoutOf(int timeout_ms) {
  return timeout_ms < 0 ? -1 : timeout_ms * kMillisecond;
}

[[nodiscard]] inline timespec ToTimespec(Nanos ns) { return {ns / kSecond, ns % kSecond}; }
[[nodiscard]] inline timeval ToTimeval(Nanos ns) {
  return {ns / kSecond, ns % kSecond / kMicrosecond};
}

}  // namespace calls
}  // namespace cmapsim
