// Appends an event of a cluster to the run's trace, with the present time and the given node.
//
//   Note(node, ev::Quorum{true, members});
#pragma once

#include <utility>

#include "sim/cluster/trace/events.h"
#include "sim/world/init/node_backend.h"

namespace cmapsim {
inline namespace init {

inline void Note(int node, ClusterEvent event) {
  event.at = WorldTime();
  event.node = node;
  Backend().Record(FormatEvent(std::move(event)));
}
template <typename Kind>
void Note(int node, Kind fields) {
  Note(node, ClusterEvent({}, std::move(fields)));
}

}  // namespace init
}  // namespace cmapsim
