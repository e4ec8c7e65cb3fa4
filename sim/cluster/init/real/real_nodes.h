// A cluster on Linux and the machine's clock, without cmapsim's kernel. Its first process maps the
// memory of the world, enters a sandbox, and takes the same steps as in a simulated one.
//
//   sandbox                    one user, who is root; no interface but the ends of the nodes' eth0
//   ├─ first process           sim/cluster/init; moves events from the inbox to the trace
//   ├─ router                  router.h
//   └─ each node               its own mounts (node_root.h), processes, network, IPC and host name
//      ├─ process 1            keeps the namespaces for the whole run
//      └─ corosync, the probe, commands: children of the first process
//
// Processes run at once here, and may be stopped at any point. So they take no lock for the trace,
// but append their events to a file in memory, the inbox.
//
// A node sees the machine's /sys. After `down`, knet leaves a link unused less often than in a
// simulation (docs/corosync/findings-knet.md).
#pragma once

#include <span>

namespace cmapsim {
inline namespace init {

inline constexpr char kRealAgentProgram[] = "/usr/libexec/cmapsim-real-agent";

// The main function of the first process: runs the whole plan. Returns the exit status.
[[nodiscard]] int RunRealCluster();
// The main function of cmapsim's resource and fence agents on such a node. Returns the exit status.
[[nodiscard]] int RunRealAgent(std::span<char* const> words);

}  // namespace init
}  // namespace cmapsim
