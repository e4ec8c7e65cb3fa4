// From corosync's ids of nodes and processes to those of the events.
#pragma once

#include "sim/cluster/init/corosync_types.h"
#include "sim/cluster/trace/events.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

[[nodiscard]] inline int NodeOfId(uint32_t id) {
  for (int node = 0; node < TheNodes().count; ++node) {
    if (MachineAt(node).id == id) return node;
  }
  return kStranger;
}

[[nodiscard]] inline int64_t ProcessOf(const Address& address) {
  return ProcessId(NodeOfId(address.node), address.pid);
}

}  // namespace init
}  // namespace cmapsim
