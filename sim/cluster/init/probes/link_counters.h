// Which of knet's links carry a node's data, by the daemon's own statistics (cmap_keys(7)).
#pragma once

#include <functional>
#include <vector>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace init {

// The statistics of all pairs of a larger cluster take too long to read.
inline constexpr int kMostNodesWithLinkCounters = 8;

// Watches the packets on each link while it calls `send` a few times. Empty: the node has fewer
// than two links, the cluster is too large, or the daemon has no such statistics.
[[nodiscard]] std::vector<ev::Link> MeasureLinkTraffic(int node, const std::function<void()>& send);

}  // namespace init
}  // namespace cmapsim
