// Changes that the cluster makes to the map of one daemon: a reload of the configuration, and
// members that join and leave.
//
//   Reload(service, {{"totem.token", Value::Integer(ValueType::kUInt32, 5000)}}, /*deleted=*/{});
//   ChangeMember(service, /*node=*/2, /*joined=*/true, "10.0.0.2");
//
// Keys change in the order of corosync, so trackers are told in that order too (cluster_test
// compares with a recording).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/service/cmap/service.h"

namespace cmapsim::cmap {

// Changes the map as a reload of an edited corosync.conf does. `keys` are new in the file or have a
// new value there. `deleted` were removed from it; a name that ends with a dot means all keys below
// it. What clients changed in its sections is lost. Keys below `runtime.config.totem.` follow from
// `totem.` if the map has them.
void Reload(Service& service, const std::vector<FirstKey>& keys,
            const std::vector<std::string>& deleted);

// Gives a service that has just restarted with its initial keys the keys of corosync.conf, as these
// earlier `reload` steps have edited it.
void StartAfter(Service& service, const std::vector<Step>& reloads);

// Updates the keys and statistics for a node that joins or leaves the cluster. `address` is used
// only when the node joins for the first time. If it is empty, the node gets 127.0.0.NODE.
void ChangeMember(Service& service, uint32_t node, bool joined, std::string_view address);

}  // namespace cmapsim::cmap
