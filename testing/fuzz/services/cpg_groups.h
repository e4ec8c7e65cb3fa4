// The program's groups of CPG, with their peers: the processes of other nodes that are members.
#pragma once

#include <corosync/cpg.h>

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "testing/fuzz/services/membership.h"

namespace cmapsim {
inline namespace fuzz {

using Processes = std::vector<cpg_address>;

struct Group {
  // It is unset until the program joins, so a group can have peers before that.
  std::optional<cpg_name> name;
  Processes peers;
  // These run on nodes that are no members. They join again with their node.
  Processes unreachable;
  std::vector<std::string> sent;  // the latest messages of the program
};

// In the order in which the program has first joined them.
[[nodiscard]] std::deque<Group>& TheGroups();
void ResetGroups();
// Moves the peers of the nodes that have left or joined, and announces that and the ring.
void SynchroniseGroups(const RingChange& change);
// Call this before the ring changes in which that node leaves or joins. Its peers do not return.
void EndProcessesOfNode(uint32_t id);

// These two reach the program if it is a member of the group, whose `peers` are already current.
void AnnounceGroupChange(const Group& group, const Processes& left, const Processes& joined);
// `on_delivery` is called before the program's callback.
void DeliverToGroup(const Group& group, const cpg_address& sender, const std::string& message,
                    void (*on_delivery)());

}  // namespace fuzz
}  // namespace cmapsim
