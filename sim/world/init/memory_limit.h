// Applies a world's memory limit, RunBounds::memory_limit, to the calling process.
#pragma once

#include <sys/resource.h>

#include <cstdint>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

// Lowers only the soft limit, so that LiftMemoryLimitForSanitizer can raise it again.
inline void ApplyMemoryLimit() {
  const uint64_t most = TheConfig().memory_limit;
  if (most == 0) return;
  rlimit limit = {};
  getrlimit(RLIMIT_DATA, &limit);
  limit.rlim_cur = most;
  setrlimit(RLIMIT_DATA, &limit);
}

}  // namespace init
}  // namespace cmapsim
