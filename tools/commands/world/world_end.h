// Reads what a world that has ended has left in its memory.
#pragma once

#include <string>

#include "conformance/targets/memory_file.h"
#include "sim/core/error_or.h"
#include "sim/kernel/shared/memory.h"
#include "tools/commands/world/world_run.h"

namespace cmapsim {
inline namespace tools {

// `stopped`: the ending of a world that the command has ended, or empty.
[[nodiscard]] ErrorOr<WorldRun> ReadWorld(const World& world, const WorldStart& start,
                                          const std::string& stopped);
// A line for each system call. `file` has the records that the world had no room for.
[[nodiscard]] std::string LogOf(const World& world, const MemoryFile& file);

}  // namespace tools
}  // namespace cmapsim
