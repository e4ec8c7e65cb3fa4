// The links between the nodes of a world, which the first process changes.
//
//   SetPartitions({{2}, {1, 3}});
//   CanTalk(0, 1);
#pragma once

#include "sim/plan/plan.h"
#include "sim/world/kernel/shared/network_state.h"

namespace cmapsim {
inline namespace init {

// `from` and `to` are indices of nodes. A ring is one of the redundant links between two nodes.
[[nodiscard]] Link& LinkAt(int from, int to, int ring);
[[nodiscard]] int RingsOf(int one, int other);
// Whether the link is not cut, and both of its interfaces are up.
[[nodiscard]] bool IsOpen(int from, int to, int ring);
// Whether some ring between the two nodes works in both directions.
[[nodiscard]] bool CanTalk(int one, int other, bool (*works)(int from, int to, int ring) = &IsOpen);

// Cuts all links between different partitions, and restores the others. Nodes that are not listed
// form one more partition, so an empty list heals the network.
void SetPartitions(const Partitions& partitions);

}  // namespace init
}  // namespace cmapsim
