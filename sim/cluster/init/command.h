// Runs one command of a cluster's plan in a shell, and records its lines and its status.
//
//   if (fork() == 0) BecomeCommand(node, "echo up", Source::kProgram, 0);
#pragma once

#include <string>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace init {

// Runs the command and exits with its status. `source` and `index` identify it in the events.
[[noreturn]] void BecomeCommand(int node, const std::string& command, Source source, int index);

}  // namespace init
}  // namespace cmapsim
