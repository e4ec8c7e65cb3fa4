// The signs of two known defects in what the daemons log about their recovery.
//
//   RecoveryLog log;
//   log.Take(event);                       // each one
//   if (log.keeps_node_out()) ...
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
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

 private:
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
};

}  // namespace cluster
}  // namespace cmapsim
