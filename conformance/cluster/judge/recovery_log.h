// The signs of known defects in what the daemons log about their recovery and synchronisation.
//
//   RecoveryLog log;
//   log.TakeEvent(event, cluster);              // each one
//   log.IdOfStall("quorum.stale", nodes, since) // "quorum.stale/failed-list"
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/observed_cluster.h"

namespace cmapsim {
inline namespace cluster {

class RecoveryLog {
 public:
  // A line of a log comes before the event of its phase, so `cluster` has the phase that it ends.
  void TakeEvent(const ClusterEvent& event, const ObservedCluster& cluster);

  // The clause with the name of the known defect that has kept one of these nodes from a working
  // membership, at some time from `since` on.
  [[nodiscard]] std::optional<std::string> IdOfStall(const std::string& clause, NodeSet nodes,
                                                     Nanos since) const;
  // Whether the node has, in this time, ended a recovery without a message that another node of its
  // old ring had already delivered and released.
  [[nodiscard]] bool HasMissed(int node, Nanos from, Nanos to) const;
  // Whether one of the nodes has in this time ended a recovery early, after it had broken one off.
  [[nodiscard]] bool HasEndedEarly(NodeSet nodes, Nanos from, Nanos to) const;
  // When a daemon first had a new membership before it had synchronised in the one before.
  [[nodiscard]] Nanos interrupted_at() const { return interrupted_at_; }
  // Whether the node's ring with this id has interrupted a synchronisation during cpg's part.
  [[nodiscard]] bool HasAbortedCpg(int node, const std::string& ring) const {
    return after_abort_.contains({node, ring});
  }

 private:
  void FollowSynchronisation(const ClusterEvent& event, const ObservedCluster& cluster);
  void FollowForming(const ClusterEvent& event, const ObservedCluster& cluster);

  static constexpr int kManyRecoveries = 10;
  static constexpr int kManyJoins = 200;

  struct OldRing {
    uint32_t received = UINT32_MAX;  // all nodes of the ring have the messages up to this number
    uint32_t delivered = 0;          // some node has delivered the messages up to this number
  };
  struct Recovery {
    std::map<std::string, OldRing> rings = {};
    std::string last_ring = {};
    std::set<uint32_t> recovered = {};
  };

  struct Forming {
    int joins = 0;                // join messages merged since the last timeout or commit
    bool has_broken_off = false;  // the node has aborted a recovery, and has completed none since
    std::string_view cause = {};  // the known defect that explains its last stall
    Nanos stalls_until = 0;
  };

  std::map<int, Forming> forming_;
  std::map<int, Recovery> recoveries_;
  std::map<int, std::vector<Nanos>> misses_;
  std::vector<TimeAndNode> early_ends_;
  int broken_off_ = 0;  // recoveries that join messages have aborted since the last timeout or step
  std::set<std::pair<int, std::string>> after_abort_;
  Nanos interrupted_at_ = INT64_MAX;
};

}  // namespace cluster
}  // namespace cmapsim
