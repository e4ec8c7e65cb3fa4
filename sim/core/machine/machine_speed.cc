#include "sim/core/machine/machine_speed.h"

#include <algorithm>

#include "sim/core/real_machine.h"

namespace cmapsim {
inline namespace core {
namespace {

constexpr int64_t kSteps = 2'000'000;  // each depends on the one before
constexpr int64_t kReferenceUs = 6'000;
constexpr int64_t kMost = 1000;

int64_t CpuTimeUs() { return RealNow(CLOCK_THREAD_CPUTIME_ID) / kMicrosecond; }

int64_t MeasureSlowness() {
  const int64_t begin = CpuTimeUs();
  uint64_t number = 88172645463325252ULL;
  for (int64_t i = 0; i < kSteps; ++i) {
    number ^= number << 13;
    number ^= number >> 7;
    number ^= number << 17;
    asm volatile("" : "+r"(number));  // keeps the compiler from removing the loop
  }
  const int64_t took_us = CpuTimeUs() - begin;
  return std::clamp<int64_t>((took_us + kReferenceUs - 1) / kReferenceUs, 1, kMost);
}

}  // namespace

int64_t MachineSlowness() {
  static const int64_t slowness = MeasureSlowness();
  return slowness;
}

}  // namespace core
}  // namespace cmapsim
