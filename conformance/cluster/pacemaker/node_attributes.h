// The node attributes that the rules of a CIB read, and where they come from in a simulation.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/cib.h"

namespace cmapsim {
inline namespace cluster {

// The element of a node in <nodes>. Both are added if they are missing.
XmlElement& NodeInCib(XmlElement& root, const std::string& name);

// Adds the plan's attributes to <nodes>, and those of the status that rules read and that no
// stand-in sets. pacemaker drops the status when it starts, so they become permanent ones.
void AddNodeAttributes(const ClusterPlan& plan, Cib& cib);

// How often an operation of a resource has failed on a node, according to the CIB's status.
struct FailCount {
  std::string node;
  std::string name;  // of the attribute, without "fail-count-": "vip#monitor_10000"
  std::string count;
};
// The fail counts in the status that are above 0, for the plan's nodes and resources. They are set
// just before time 0, so a failure-timeout starts then. A node loses them when it leaves.
[[nodiscard]] std::vector<FailCount> FailCountsIn(const ClusterPlan& plan, const Cib& cib);

// Notes on attributes that rules read and nothing sets, and on the status: its fail counts, and its
// attributes that are left out and may matter.
[[nodiscard]] std::vector<std::string> NotesOnAttributes(const ClusterPlan& plan, Cib cib);
// The names in the plan's `attributes` that neither pacemaker nor the CIB reads.
[[nodiscard]] std::vector<std::string> UnreadAttributes(const ClusterPlan& plan, Cib cib);

}  // namespace cluster
}  // namespace cmapsim
