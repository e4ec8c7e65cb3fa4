// The links between the nodes of a cluster, as the first process changes them.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/cluster/plan/cluster_plan.h"

namespace cmapsim {
inline namespace init {

// Applies a step that changes the network, and records which nodes each node then reaches.
void ChangeLinks(const ClusterPlan& plan, const ClusterStep& step);
// Why ChangeLinks would change nothing for this step. nullptr: it changes a link or an interface.
[[nodiscard]] const char* WhyLinksWouldNotChange(const ClusterPlan& plan, const ClusterStep& step);

// The nodes with which this one can talk in both directions, and itself.
[[nodiscard]] NodeSet ReachOf(int node);
// Likewise, but between two daemons only those rings count that both have in their nodelists.
[[nodiscard]] NodeSet ListedReachOf(int node);
// The rings of the machines for which this corosync.conf has no link, as a set of bits.
[[nodiscard]] uint32_t RingsMissingIn(const ClusterPlan& plan, std::string_view configuration);
// Those of the file that the node's daemon has taken. A change of the nodes' reach is recorded.
[[nodiscard]] uint32_t UnlistedRingsOf(int node);
void SetUnlistedRings(const ClusterPlan& plan, int node, uint32_t rings);
// Which rings (redundant links) between two nodes work without a fault, and which are cut, as sets
// of bits. A ring with any other fault is in neither.
struct RingStates {
  uint32_t whole = 0;
  uint32_t cut = 0;  // in both directions
};
[[nodiscard]] RingStates RingsBetween(int one, int other);
// Why the links excuse corosync from forming stable memberships of `nodes`. nullptr: they do not.
[[nodiscard]] const char* WhyLinksExcuseInstability(NodeSet nodes);
// Whether a link between `nodes` reorders datagrams, in which case a cluster need not recover.
[[nodiscard]] bool AnyLinkReorders(NodeSet nodes);

}  // namespace init
}  // namespace cmapsim
