// What the leader of a cluster (leader.h) is told, as the words of its command line.
//
//   DecodeOrders(EncodeOrders(orders)).plan.steps == orders.plan.steps
#pragma once

#include <array>
#include <span>
#include <string>
#include <vector>

#include "sim/core/time.h"
#include "sim/world/cluster/cluster_plan.h"

namespace cmapsim {
inline namespace world {

// What follows from the timeouts in corosync.conf.
struct Timing {
  Nanos token = 0;     // after so long a node notices that the token is lost
  Nanos detect = 0;    // and after so long it goes on without the silent nodes
  Nanos patience = 0;  // for the cluster to form, and to come back
};

struct Orders {
  ClusterPlan plan;
  Timing timing;
  // The first build, and the other one.
  std::array<std::string, 2> daemons;
  std::array<std::string, 2> libraries;
  bool simulates_users = false;  // sim/world/nodes/users.h
};

[[nodiscard]] std::vector<std::string> EncodeOrders(Orders orders);
// The words must be those of EncodeOrders. What only the judge needs is not among them.
[[nodiscard]] Orders DecodeOrders(std::span<const std::string> words);

}  // namespace world
}  // namespace cmapsim
