// The links between the nodes of a cluster, as the first process changes them.
#pragma once

#include "sim/plan/cluster/cluster_plan.h"

namespace cmapsim {
inline namespace init {

// For the steps that change the network. Records whom each node reaches then.
void ChangeLinks(const ClusterPlan& plan, const ClusterStep& step);

// The nodes with which this one can talk in both directions, and itself.
[[nodiscard]] NodeSet ReachOf(int node);
// Why corosync need not form lasting memberships of these nodes. nullptr: it must.
[[nodiscard]] const char* ProblemOfLinks(NodeSet nodes);
// Whether a link between them reorders datagrams. Most clusters come back then, but none has to.
[[nodiscard]] bool Reorders(NodeSet nodes);

}  // namespace init
}  // namespace cmapsim
