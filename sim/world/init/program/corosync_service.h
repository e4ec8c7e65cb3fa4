// The real corosync as the service of a program: a daemon on each node.
//
//   return ServeCorosync(ready, input);    // in a process of its own
//
// When all nodes are members and quorate, it awaits the plan (service_plan.h) and sets its first
// keys. Then it takes the steps (program_steps.h) until SIGTERM.
#pragma once

#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

// Starts the node's corosync with the shim preloaded, logging to a file of the node.
void StartDaemon(Node& node);
// Prints how the daemon of a node has ended, and with `with_log` the last lines of its log.
void PrintEndOfDaemon(const Node& node, bool with_log);
// Whether the daemon has exited for corosync_cfg_kill_node. Only its log shows that, because the
// exit status is that of any fatal error.
[[nodiscard]] bool WasKilledByClient(const Node& node);

// Starts the daemons and runs the plan. `ready` is as for AwaitPlan, `input` as for ServiceTrace.
// Returns an exit status only if the daemons do not get ready, after printing why.
[[nodiscard]] int ServeCorosync(int ready, int input);

}  // namespace init
}  // namespace cmapsim
