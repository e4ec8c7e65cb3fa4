// The signs of known defects in what the daemons log about their recovery and synchronisation.
//
//   RecoveryLog log;
//   log.Take(event);                       // each one
//   if (log.keeps_node_out()) ...
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace cluster {

class RecoveryLog {
 public:
  void Take(const ClusterEvent& event);

  // Join messages have broken off one recovery after the other, without any timeout in between.
  [[nodiscard]] bool keeps_node_out() const { return broken_off_ >= kManyRecoveries; }
  // Whether the node has ended a recovery in this time without a message that another one from its
  // ring had delivered, and so had released.
  [[nodiscard]] bool HasMissed(int node, Nanos from, Nanos to) const;
  // When a daemon first had a new membership before it had synchronised in the one before.
  [[nodiscard]] Nanos interrupted_at() const { return interrupted_at_; }
  // Whether the node's ring with this id has ended a synchronisation in cpg's part.
  [[nodiscard]] bool HasAbortedCpg(int node, const std::string& ring) const {
    return after_abort_.contains({node, ring});
  }

 private:
  void FollowSynchronisation(const ClusterEvent& event);

  static constexpr int kManyRecoveries = 10;

  struct OldRing {
    uint32_t received = UINT32_MAX;  // all its nodes have the messages up to this one
    uint32_t delivered = 0;          // one of them has delivered those up to this one
  };
  struct Recovery {
    std::map<std::string, OldRing> rings = {};
    std::string last_ring = {};
    std::set<uint32_t> recovered = {};
  };

  std::map<int, Recovery> recoveries_;
  std::map<int, std::vector<Nanos>> misses_;
  int broken_off_ = 0;
  bool has_formed_ = false;
  std::map<int, Phase> synchronised_;  // how far each daemon has come in its last membership
  std::set<std::pair<int, std::string>> after_abort_;
  Nanos interrupted_at_ = INT64_MAX;
};

}  // namespace cluster
}  // namespace cmapsim
