// Time for the first process and its helpers, by ordinary calls, which a world makes virtual.
#pragma once

#include "sim/core/real_machine.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace init {

// The time on CLOCK_MONOTONIC.
[[nodiscard]] inline Nanos Now() { return RealNow(); }

inline void Sleep(Nanos duration) {
  if (duration > 0) SleepReally(duration);
}

}  // namespace init
}  // namespace cmapsim
