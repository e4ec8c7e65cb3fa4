// The real corosync as the service of a world: a daemon on each node, and one client that carries
// out the plan.
//
//   return ServeCorosync(*world, plan, ready);    // in a process of its own
//
// It writes kServiceReady to `ready` when all nodes are members and quorate, and the client has set
// the plan's first keys. Then it takes the steps of others until it is killed.
#pragma once

#include <sys/types.h>

#include "sim/plan/plan.h"
#include "sim/world/world.h"

namespace cmapsim::inline world {

inline constexpr char kServiceReady = '!';

// The calling process goes on on this node: names of files and sockets are the node's.
void MoveTo(World& world, int node);
// The calling process becomes the daemon of its node, which writes to the descriptor `log`.
[[noreturn]] void BecomeDaemon(const char* program, const char* libraries, int log);

// Returns the exit status if the daemons do not get ready. It has then said why.
[[nodiscard]] int ServeCorosync(World& world, const Plan& plan, int ready);

}  // namespace cmapsim::inline world
