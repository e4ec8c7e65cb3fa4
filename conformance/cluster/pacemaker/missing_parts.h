// What the user's cluster lacks according to its CIB, though the simulation starts with it: a node,
// an instance that can be promoted, or a DLM that works.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/cib.h"

namespace cmapsim {
inline namespace cluster {

struct MissingParts {
  NodeSet nodes = 0;   // the CIB does not list them, or its status has their pacemaker as offline
  NodeSet voters = 0;  // those of `nodes` whose corosync is no member either
  NodeSet in_standby = 0;  // the simulation has that too, so it gets no note
  // By the id of a promotable resource: the nodes on which its permanent score is negative.
  std::map<std::string, NodeSet> unpromotable = {};
  std::vector<std::string> unfenced_dlms = {};  // the ids of resources
  std::vector<std::string> notes = {};          // one for each difference, with its place
};

// The nodes of the CIB that corosync does not have.
[[nodiscard]] std::vector<CibNode> StaleNodesOf(const ClusterPlan& plan, const Cib& cib);

[[nodiscard]] MissingParts MissingPartsOf(const ClusterPlan& plan, const Cib& cib);

}  // namespace cluster
}  // namespace cmapsim
