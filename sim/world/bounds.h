// What ends a world whose program does not end by itself.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace world {

// Sets RunBounds::cpu_limit_ns for the tests of a test program.
inline constexpr char kCpuLimitVariable[] = "CMAPSIM_CPU_LIMIT";

// Who has set the bound of virtual time, RunBounds::until_ns.
enum class TimeBoundSource : uint8_t { kDefault, kPlan, kUser };

struct RunBounds {
  Nanos until_ns = 0;
  TimeBoundSource until_by = TimeBoundSource::kDefault;
  uint64_t call_limit = 0;    // calls without a wait; 0: none
  Nanos cpu_limit_ns = 0;     // without a call; 0: none
  Nanos real_limit_ns = 0;    // 0: none
  uint64_t output_limit = 0;  // bytes; 0: none
  uint64_t idle_limit = 0;    // calls without a wait and without data; 0: none
  // In bytes; 0: none. Beyond `data_limit` (RLIMIT_DATA), the allocations of a program's process or
  // of a cluster's daemon fail. Beyond `memory_limit` (memory/memory_guard.h), the world ends.
  uint64_t data_limit = 0;
  uint64_t memory_limit = 0;

  // Lets allocations fail first, because that is deterministic. The world still ends for what
  // RLIMIT_DATA misses: sanitizers, shared memory, and many processes.
  void LimitAllocations(uint64_t bytes) {
    data_limit = bytes;
    memory_limit = std::min(bytes, UINT64_MAX / 2) * 2;
  }
};

// A few seconds of real time.
inline constexpr uint64_t kDefaultCallLimit = 20'000'000;
inline constexpr Nanos kDefaultCpuLimit = 60 * kSecond;
inline constexpr Nanos kDefaultRealLimit = 600 * kSecond;
inline constexpr uint64_t kDefaultOutputLimit = uint64_t{1} << 30;

}  // namespace world
}  // namespace cmapsim
