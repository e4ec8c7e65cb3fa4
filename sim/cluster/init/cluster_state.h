// What the first process of a cluster shares with the agents and with the readers of the system
// logs. It follows the CorosyncState in the world's memory, and is all zeros at first.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>

#include "sim/cluster/trace/events.h"
#include "sim/world/init/service/corosync_state.h"

namespace cmapsim {
inline namespace init {

// A request that a fence device has accepted. It is carried out even if the asking node dies.
struct PowerRequest {
  std::atomic<Nanos> due;  // 0: free; kNever: an agent fills it in
  int by;
  int target;
  FenceEffect effect;
};

// The state of one node's power, watchdog, storage and pacemaker.
struct NodeStatus {
  Nanos boots_at;       // when the node boots by itself; 0: no boot is due
  Nanos fed_at;         // when its watchdog's client last fed it; 0: not since the boot
  bool has_crashed;     // its last reset was a crash, so the fence method kdump sees a dump
  bool is_killed;       // killed and not started since, though a command may have powered it on
  bool lacks_storage;   // a fence device has cut it off from the shared storage
  bool is_coordinator;  // pacemaker's DC
  bool is_busy;         // its pacemaker runs, and has not joined or has something to do
};

// The roles of the nodes in one SAP HANA system (agents/hana.h).
struct Replication {
  NodeSet primary;
  NodeSet outdated;
  NodeSet running;
};

// All of the shared state. There is one for each run, which TheCluster returns.
struct ClusterState {
  Nanos real_start;  // when a run in real time began, on CLOCK_MONOTONIC
  size_t steps_taken;
  Nanos changed_at;    // the last change of a node's power or of its pacemaker's state
  Nanos fences_until;  // when the last wait of a fencer for a watchdog ends, even beside an idle DC
  int failed_operations;  // how many failures of operations pacemaker has logged
  std::atomic<int> open_requests;
  std::array<PowerRequest, 256> requests;
  std::array<NodeStatus, kMostNodes> nodes;
  std::array<Replication, 32> replications;
  std::array<bool, 4096> was_injected;  // by step: an operation of an agent has met its fault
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
