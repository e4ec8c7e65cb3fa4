// The real corosync as the service of a world: a daemon on each node, and their leader.
//
//   return ServeCorosync(*world, ready, input);    // in a process of its own
//
// When all nodes are members and quorate, it awaits the plan (service_plan.h) and sets its first
// keys. Then it leads (corosync_leader.h) until SIGTERM.
#pragma once

#include <sys/types.h>

#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

// The calling process goes on on this node: names of files and sockets are the node's.
void MoveTo(WorldMemory& world, int node);
// The calling process becomes the daemon of its node, which writes to the descriptor `log`.
// `shim`: the library that serves the world's program in it, or null.
[[noreturn]] void BecomeDaemon(const char* program, const char* libraries, int log,
                               const char* shim = nullptr);
[[nodiscard]] pid_t StartDaemon(WorldMemory& world, int node);
// Says that the daemon of a node has ended with this status of wait(2), and perhaps its last words.
void TellEnd(WorldMemory& world, int node, int status, bool with_log);

// Returns the exit status if the daemons do not get ready. It has then said why. `input` is as for
// ServiceTrace.
[[nodiscard]] int ServeCorosync(WorldMemory& world, int ready, int input);

}  // namespace init
}  // namespace cmapsim
