// Writes a core of a process of a world, as gdb reads it with the program: `gdb PROGRAM CORE`.
//
// Linux's own would name the world's kernel as the program, show each thread inside that kernel,
// and have the memory of the whole world.
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace debug {

[[nodiscard]] ErrorOr<std::string> CoreOf(const ProcessView& view, int signal);

}  // namespace debug
}  // namespace cmapsim
