// When the timers of a world are due. It makes no system call, so tests need no process.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// The earliest instant at which one of the timers is due. kNever: no timer is set.
[[nodiscard]] inline Nanos FirstDueOf(std::span<const Timer> timers) {
  Nanos first = kNever;
  for (const Timer& timer : timers) {
    if (timer.pid != 0) first = std::min(first, timer.due);
  }
  return first;
}

// Moves a periodic timer that is due to its first period after `now`, and counts its overruns as
// timer_getoverrun(2) does. `is_pending`: its last signal has not been taken, so it sends no other.
inline void BeginNextPeriod(Timer& timer, Nanos now, bool is_pending) {
  const Nanos missed = (now - timer.due) / timer.interval;
  timer.due += (missed + 1) * timer.interval;
  const Nanos overruns = (is_pending ? Nanos{timer.overruns} + 1 : 0) + missed;
  timer.overruns = static_cast<int>(std::min<Nanos>(overruns, INT32_MAX));
}

}  // namespace kernel
}  // namespace cmapsim
