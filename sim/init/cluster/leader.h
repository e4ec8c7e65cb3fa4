// Leads a cluster of real daemons through the steps of its plan. It is the program of its world, in
// which no daemon runs before it. It judges nothing: the world's trace gets the events (events.h).
//
//   return LeadCluster(world, EncodeScenario(scenario));
#pragma once

#include <span>
#include <string>

#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

// Returns the exit status, which is 0 whatever corosync does.
[[nodiscard]] int LeadCluster(WorldMemory& world);

}  // namespace init
}  // namespace cmapsim
