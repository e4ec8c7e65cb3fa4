// Converts and checks the times that client code passes, as Linux and the C library check them.
#pragma once

#include <sys/time.h>

#include <cstdint>
#include <ctime>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace injection {

// Whether clock_gettime(2) knows this clock. Numbers below 0 are clocks of a process or thread.
[[nodiscard]] inline bool IsClock(clockid_t clock) {
  constexpr clockid_t kRemoved = 10;  // CLOCK_SGI_CYCLE
  return clock <= CLOCK_TAI && clock != kRemoved;
}

// Whether the C library's locks, conditions and semaphores accept a deadline on this clock.
[[nodiscard]] inline bool IsWaitClock(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC;
}

// Whether `t` is null or its tv_nsec is in range. The C library checks no more of a deadline.
[[nodiscard]] inline bool HasValidNanos(const struct timespec* t) {
  return t == nullptr || (t->tv_nsec >= 0 && t->tv_nsec < kSecond);
}

// Whether Linux accepts this time: it is not negative, and its tv_nsec is in range.
[[nodiscard]] inline bool IsTime(const struct timespec& t) {
  return t.tv_sec >= 0 && HasValidNanos(&t);
}
// Whether Linux accepts this timeout. Null is valid, and means no timeout.
[[nodiscard]] inline bool IsTimeout(const struct timespec* t) { return t == nullptr || IsTime(*t); }

// Converts to nanoseconds, clamped to the range that virtual time can hold.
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
// Converts a timeout of poll(2) to nanoseconds; -1: without end.
[[nodiscard]] inline Nanos TimeoutOf(int timeout_ms) {
  return timeout_ms < 0 ? -1 : timeout_ms * kMillisecond;
}

[[nodiscard]] inline timeval ToTimeval(Nanos ns) {
  return {ns / kSecond, ns % kSecond / kMicrosecond};
}

}  // namespace injection
}  // namespace cmapsim
