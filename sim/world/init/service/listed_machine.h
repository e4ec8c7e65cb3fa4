// Makes a node of the nodelist a machine of the world.
#pragma once

#include <algorithm>
#include <cstddef>

#include "sim/world/corosync/nodelist.h"
#include "sim/world/kernel/shared/network_state.h"

namespace cmapsim {
inline namespace init {

// Appends the machine to `nodes`, and returns its index. Long names are truncated.
inline int AddMachine(const ListedNode& node, NodeTable& nodes) {
  Machine& machine = nodes.all.at(static_cast<size_t>(nodes.count));
  node.name.copy(machine.name.data(), machine.name.size() - 1);
  machine.id = node.id;
  machine.addresses = std::min(static_cast<int>(node.addresses.size()), kMostAddresses);
  for (size_t i = 0; i < static_cast<size_t>(machine.addresses); ++i) {
    machine.ips[i] = node.addresses[i].ip;
    node.addresses[i].name.copy(machine.names[i].data(), machine.names[i].size() - 1);
  }
  return nodes.count++;
}

}  // namespace init
}  // namespace cmapsim
