// Leads a cluster of real daemons through the steps of its plan. It is the program of its world, in
// which no daemon runs before it. It judges nothing: the world's trace gets the events (events.h).
//
//   return LeadCluster(world, EncodeOrders(orders));
#pragma once

#include <span>
#include <string>

#include "sim/world/world.h"

namespace cmapsim {
inline namespace world {

// Returns the exit status, which is 0 whatever corosync does.
[[nodiscard]] int LeadCluster(World& world, std::span<const std::string> words);

}  // namespace world
}  // namespace cmapsim
