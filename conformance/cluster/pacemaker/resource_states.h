// Where the resources of a run are, and were, as their agents have told.
//
//   ResourceStates states(trace);          // or: states.TakeEvent(event) for each
//   states.all().at("vip").now().serving;
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/observed_cluster.h"
#include "conformance/cluster/judge/results/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {

// Where a resource runs, from `since` until the next placement.
struct Placement {
  Nanos since = 0;
  NodeSet serving = 0;  // nodes, not frozen, where it has started and has not begun to stop
  NodeSet promoted = 0;
  NodeSet unreached = 0;  // serving nodes from which the clients are cut off
};

// The downtime of one resource within a period.
struct Outages {
  Nanos total = 0;
  Nanos longest = 0;
  bool lasts = false;  // the resource is still down at the end
};

// The present instances of one resource, and the history of where it has run.
struct ResourceState {
  struct Instance {
    bool serves = true;
    bool is_promoted = false;
    bool leads = false;  // it is promoted, and has not begun to be demoted
    bool has_crashed = false;
    bool is_fenced = false;  // its node was cut off from the storage while it ran
    Nanos since = 0;         // its last start or promotion
  };
  // The instances by node and number. Each stays until it has stopped or its node is killed.
  std::map<std::pair<int, int64_t>, Instance> instances = {};
  int64_t most = 1;
  int64_t most_promoted = 0;  // 0: the resource is not promotable
  std::vector<Placement> placements = {Placement()};

  [[nodiscard]] const Placement& now() const { return placements.back(); }
  // The nodes on which clients find the resource.
  [[nodiscard]] NodeSet ReachableOn(const Placement& placement) const {
    return (most_promoted > 0 ? placement.promoted : placement.serving) & ~placement.unreached;
  }
  // The time before the resource's first start does not count.
  [[nodiscard]] Outages OutagesIn(Nanos begin, Nanos end) const;
};

// Follows the events of a run, and keeps a ResourceState for each resource.
class ResourceStates {
 public:
  ResourceStates() = default;
  explicit ResourceStates(const ClusterTrace& trace);

  // Returns whether the event changes an instance.
  bool TakeEvent(const ClusterEvent& event);

  // The resources by id, without those that have never started.
  [[nodiscard]] const std::map<std::string, ResourceState>& all() const { return all_; }
  // A resource that has never run has the state without instances.
  [[nodiscard]] const ResourceState& Of(const std::string& id) const;
  // The frozen nodes. Their instances do not count as serving.
  [[nodiscard]] NodeSet frozen() const;
  // The state of the nodes after the events taken so far.
  [[nodiscard]] const ObservedCluster& cluster() const { return cluster_; }

 private:
  bool ChangeInstance(TimeAndNode at, const ev::Resource& told);
  void UpdatePlacements(Nanos at);

  std::map<std::string, ResourceState> all_;
  std::map<int, Nanos> frozen_until_;
  std::map<std::string, int> clients_;  // the host of each resource with `reached_from`
  ObservedCluster cluster_;
};

// The node of `among` that serves the most resources at time 0. The first one wins a tie.
[[nodiscard]] int BusiestNode(const ClusterTrace& trace, NodeSet among);

// The downtime of each resource: "downtime: vip 7.5 s, db 0.0 s". Empty: the run has no resources.
[[nodiscard]] std::string FormatDowntimes(const ClusterTrace& trace);

}  // namespace cluster
}  // namespace cmapsim
