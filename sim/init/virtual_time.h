// Time for the first process and its helpers. They ask and wait as every program does.
#pragma once

#include <time.h>

#include <cerrno>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace init {

[[nodiscard]] inline Nanos Now() {
  timespec now = {};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * kSecond + now.tv_nsec;
}

inline void Sleep(Nanos duration) {
  if (duration <= 0) return;
  timespec left = {duration / kSecond, duration % kSecond};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

}  // namespace init
}  // namespace cmapsim
