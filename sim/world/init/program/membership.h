// Observes the memberships of the real daemons beside a program.
//
//   SetPartitions({{2}, {1, 3}});
//   AwaitMemberships(nodes, client);
#pragma once

#include <deque>

#include "sim/core/time.h"
#include "sim/world/init/corosync_client.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

// For how long a step may wait for the memberships.
inline constexpr Nanos kLongestChange = 5 * 60 * kSecond;

[[nodiscard]] bool IsStopped(const Node& node);
// Whether the node's daemon runs, and is not stopped.
[[nodiscard]] bool IsActive(const Node& node);

// Waits until the members of each active daemon are the active daemons that it can reach, and its
// services have synchronised. A node that is not in the nodelist must not be a member. Returns
// false after kLongestChange. Other threads may change the cluster meanwhile.
[[nodiscard]] bool AwaitMemberships(const std::deque<Node>& nodes,
                                    const CorosyncClient& unconnected);

// knet notices a node's restart by its heartbeats. If a daemon is restarted before its second one,
// the other nodes drop its new packets as duplicates. Call this after daemons have started.
void AwaitSecondHeartbeat(const CorosyncClient& unconnected);

[[nodiscard]] bool IsListed(const std::deque<Node>& nodes, uint32_t id);

}  // namespace init
}  // namespace cmapsim
