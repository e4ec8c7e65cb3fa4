// Makes a core file of a process in a world, which gdb reads with the program: `gdb PROGRAM CORE`.
//
// A core that Linux writes would name cmapsim's kernel as the program, show each thread inside that
// kernel, and contain the memory of the whole world.
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace debug {

// Returns the bytes of the core file. `signal` is recorded as the cause of the crash.
[[nodiscard]] ErrorOr<std::string> CoreOf(const ProcessView& view, int signal);

}  // namespace debug
}  // namespace cmapsim
