// What the first process of a cluster shares with the agents and with the readers of the system
// logs. It stands behind the CorosyncState, and is all zeros at first.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>

#include "sim/init/service/corosync_state.h"
#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace init {

// A fence device has taken it, and carries it out even if the node that has asked is gone by then.
struct PowerRequest {
  std::atomic<Nanos> due;  // 0: free; kNever: an agent fills it in
  int by;
  int target;
  FenceEffect effect;
};

struct NodeStatus {
  Nanos boots_at;       // 0: it does not by itself
  Nanos fed_at;         // when the client of its watchdog last did; 0: not since the boot
  bool has_crashed;     // that has ended its last life
  bool is_killed;       // and not started since, though a command may run there
  bool lacks_storage;   // a fence device has taken it away
  bool is_coordinator;  // pacemaker's DC
  bool is_busy;         // its pacemaker runs, and has not joined or has something to do
};

// Of one SAP HANA system (agents/hana.h).
struct Replication {
  NodeSet primary;
  NodeSet outdated;
  NodeSet running;
};

struct ClusterState {
  Nanos real_start;  // of a cluster in real time, by CLOCK_MONOTONIC
  size_t steps_taken;
  Nanos changed_at;       // the power of a node, or the state of its pacemaker
  int failed_operations;  // that pacemaker has logged
  std::atomic<int> open_requests;
  std::array<PowerRequest, 256> requests;
  std::array<NodeStatus, kMostNodes> nodes;
  std::array<Replication, 32> replications;
};
static_assert(sizeof(CorosyncState) + sizeof(ClusterState) <= sizeof(WorldMemory::service));

[[nodiscard]] inline ClusterState& TheCluster() {
  return *reinterpret_cast<ClusterState*>(&CorosyncStateOf(TheMemory()) + 1);
}
[[nodiscard]] inline NodeStatus& StatusOfNode(int node) {
  return TheCluster().nodes.at(static_cast<size_t>(node));
}

}  // namespace init
}  // namespace cmapsim
