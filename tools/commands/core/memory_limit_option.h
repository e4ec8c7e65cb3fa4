// --memory-limit, for each command that runs a program, a test or a daemon.
#pragma once

#include "sim/world/memory/memory_limit.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

inline void AddMemoryLimitOption(CommandLine& line) {
  line.AddParsed("--memory-limit", "SIZE", &SetMemoryLimit, &MemoryLimitText,
                 "Maximum memory of a program or a daemon; 0 for no limit (default: 2GiB)");
}

}  // namespace tools
}  // namespace cmapsim
