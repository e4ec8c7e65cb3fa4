// Turns the recorded stack of a crashed test into readable source locations.
//
//   CrashPlaces(*memory.shared());   // "Read at /src/sampler.c:39 (sampler+0x24ab)"
//
// addr2line (binutils) finds the names and lines. Without it, or without debugging information, a
// place is a module and an offset. libdw is not used here, because this code is preloaded: each
// test program would load it, and with it libelf, zlib, liblzma and libbz2.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/client/worker_protocol.h"

namespace cmapsim {
inline namespace unit {

// Returns the source locations of the crash's frames, the innermost first.
[[nodiscard]] std::vector<std::string> CrashPlaces(const SharedState& shared);

}  // namespace unit
}  // namespace cmapsim
