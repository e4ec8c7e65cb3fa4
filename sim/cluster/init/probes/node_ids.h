// Converts corosync's ids of nodes and processes to those that the events of a trace use.
#pragma once

#include "sim/cluster/trace/events.h"
#include "sim/world/init/corosync_types.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

// The index in the plan of the node with this nodeid, or kStranger if there is none.
[[nodiscard]] inline int NodeOfId(uint32_t id) {
  for (int node = 0; node < TheNodes().count; ++node) {
    if (MachineAt(node).id == id) return node;
  }
  return kStranger;
}

// The ProcessId of a member of a CPG group.
[[nodiscard]] inline int64_t ProcessOf(const Address& address) {
  return ProcessId(NodeOfId(address.node), address.pid);
}

}  // namespace init
}  // namespace cmapsim
