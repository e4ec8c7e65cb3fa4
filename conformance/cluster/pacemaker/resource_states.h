// Where the resources of a run are, and were, as their agents have told.
//
//   ResourceStates states(trace);          // or: states.Take(event) for each
//   states.all().at("vip").now().serving;
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/judge/observed_cluster.h"

namespace cmapsim {
inline namespace cluster {

// From this instant until the next one.
struct Placement {
  Nanos since = 0;
  NodeSet serving = 0;  // it has started and has not begun to stop, and the node is not frozen
  NodeSet promoted = 0;
  NodeSet unreached = 0;  // of those, the nodes from which its clients are cut off
};

struct Outages {
  Nanos total = 0;
  Nanos longest = 0;
  bool lasts = false;  // to the end
};

struct ResourceState {
  struct Instance {
    bool serves = true;
    bool is_promoted = false;
    bool leads = false;  // it is promoted, and has not begun to be demoted
    bool has_crashed = false;
    bool is_fenced = false;  // from the storage, while it ran
    Nanos since = 0;         // its last start or promotion
  };
  // By node and number, until their stop has succeeded.
  std::map<std::pair<int, int64_t>, Instance> instances = {};
  int64_t most = 1;
  int64_t most_promoted = 0;  // 0: it is not promotable
  std::vector<Placement> placements = {Placement()};

  [[nodiscard]] const Placement& now() const { return placements.back(); }
  // The nodes on which clients find it.
  [[nodiscard]] NodeSet Wanted(const Placement& placement) const {
    return (most_promoted > 0 ? placement.promoted : placement.serving) & ~placement.unreached;
  }
  // The time before its first start does not count.
  [[nodiscard]] Outages OutagesIn(Nanos begin, Nanos end) const;
};

class ResourceStates {
 public:
  ResourceStates() = default;
  explicit ResourceStates(const ClusterTrace& trace);

  // Returns whether it changes an instance.
  bool Take(const ClusterEvent& event);

  // By id. One that has never started is not among them.
  [[nodiscard]] const std::map<std::string, ResourceState>& all() const { return all_; }
  // What runs there has no effect.
  [[nodiscard]] NodeSet frozen() const;
  // The nodes after the same events.
  [[nodiscard]] const ObservedCluster& cluster() const { return cluster_; }

 private:
  bool Change(TimeAndNode at, const ev::Resource& told);
  void Place(Nanos at);

  std::map<std::string, ResourceState> all_;
  std::map<int, Nanos> frozen_until_;
  std::map<std::string, int> clients_;  // the host of each resource with `reached_from`
  ObservedCluster cluster_;
};

// Of these nodes, the first of those that serve the most resources at time 0.
[[nodiscard]] int BusiestNode(const ClusterTrace& trace, NodeSet among);

// "downtime: vip 7.5 s, db 0.0 s". Empty: the run has no resources.
[[nodiscard]] std::string FormatTimesAway(const ClusterTrace& trace);

}  // namespace cluster
}  // namespace cmapsim
