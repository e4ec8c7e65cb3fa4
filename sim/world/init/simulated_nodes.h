// Nodes whose processes run on cmapsim's kernel, which keeps a table of all their threads.
#pragma once

#include <vector>

#include "sim/world/init/node_backend.h"

namespace cmapsim {
inline namespace init {

// The name under which these nodes execute the first process as an agent.
inline constexpr char kAgentProgram[] = "/usr/libexec/cmapsim-agent";

// The one NodeBackend for nodes on cmapsim's kernel.
[[nodiscard]] NodeBackend& SimulatedBackend();

// The node's threads, except those of the calling process. Empty for a real node.
[[nodiscard]] std::vector<const Thread*> ThreadsOn(int node);
// Finds a busy loop: among the daemon's busy threads whose last `idle_calls` calls moved no data,
// returns the one that has run longest without waiting. Null: there is none.
[[nodiscard]] const Thread* SpinningThread(int node, pid_t daemon, uint64_t idle_calls);

}  // namespace init
}  // namespace cmapsim
