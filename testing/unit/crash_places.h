// Turns the recorded stack of a crashed test into readable source locations.
//
//   CrashPlaces(*memory.shared());   // "in Read at sampler.c:39 (sampler+0x24ab)"
#pragma once

#include <string>
#include <vector>

#include "sim/plan/client/worker_protocol.h"

namespace cmapsim {
inline namespace unit {

// Returns a line for each of the crash's frames, the innermost first.
[[nodiscard]] std::vector<std::string> CrashPlaces(const SharedState& shared);

}  // namespace unit
}  // namespace cmapsim
