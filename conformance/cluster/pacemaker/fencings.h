// Which nodes of a run have fenced each other, and which could not be fenced.
#pragma once

#include "conformance/cluster/judge/results/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {

// The nodes of a run whose fencing has gone wrong.
struct Fencings {
  NodeSet failed = 0;  // the nodes whose last fencing has failed
  NodeSet mutual = 0;  // the nodes that have fenced a node that has also fenced them
  NodeSet racing = 0;  // those of `mutual` that have done so before either had come back
};

[[nodiscard]] Fencings FencingsIn(const ClusterTrace& trace);

// Whether a node resets itself, as by its watchdog, without a step that asks for it.
[[nodiscard]] bool IsOwnReset(const ClusterEvent& event);

}  // namespace cluster
}  // namespace cmapsim
