// The corosync.conf of each node, as the steps change it. What commands do to it is not known.
//
//   files.Take(event);                     // each one
//   files.Of(node)
#pragma once

#include <string>
#include <vector>

#include "sim/plan/cluster/cluster_plan.h"
#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace cluster {

class NodeFiles {
 public:
  // `first`: the file with which each node begins.
  NodeFiles(const ClusterPlan& plan, const std::vector<std::string>& first);

  void Take(const ClusterEvent& event);
  [[nodiscard]] const std::string& Of(int node) const {
    return nodes_.at(static_cast<size_t>(node)).file;
  }

 private:
  struct OfNode {
    std::string file;
    std::string next_sections;   // the settings of a `start` that has not happened yet
    bool keeps_running = false;  // its daemon runs on, so a `start` changes nothing
  };

  const ClusterPlan& plan_;
  std::vector<OfNode> nodes_;
};

}  // namespace cluster
}  // namespace cmapsim
