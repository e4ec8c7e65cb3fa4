// Part of cmapsim/test.hpp: controls the cluster of a test.
//
//   cmapsim::UseCluster(3, /*local_node=*/2);
//   cmapsim::Peer peer(3, "votes");
//   peer.Send("vote");
//   cmapsim::Partition({{2}, {1, 3}});
//
// See cmapsim_use_cluster and the functions after it in cmapsim/test.h for the detailed rules.
#pragma once

#include <cmapsim/test.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace cmapsim {

inline void UseCluster(uint32_t nodes, uint32_t local_node = 0) {
  cmapsim_use_cluster(nodes, local_node);
}
inline void LoadConfig(const std::string& path, uint32_t local_node = 0) {
  cmapsim_load_config(path.c_str(), local_node);
}

inline void JoinNode(uint32_t node, const std::string& address = {}) {
  cmapsim_join_node(node, address.c_str());
}
inline void LeaveNode(uint32_t node) { cmapsim_leave_node(node); }
inline void LeaveNodes(const std::vector<uint32_t>& nodes) {
  cmapsim_leave_nodes(nodes.data(), nodes.size());
}
inline void RestartNode(uint32_t node) { cmapsim_restart_node(node); }

inline void Partition(const std::vector<std::vector<uint32_t>>& partitions) {
  std::vector<uint32_t> all;
  for (const std::vector<uint32_t>& nodes : partitions) {
    if (&nodes != partitions.data()) all.push_back(0);
    for (const uint32_t node : nodes) {
      if (node == 0) cmapsim_fail("", 0, "Partition: invalid node id 0; expected 1 or more");
      all.push_back(node);
    }
  }
  cmapsim_partition(all.data(), all.size());
}
inline void Heal() { cmapsim_heal(); }

inline std::vector<uint32_t> Members() {
  size_t count = 0;
  const uint32_t* const ids = cmapsim_members(&count);
  return {ids, ids + count};
}

// A process in a CPG group. It stays there until Leave, the loss of its node or the end of the test,
// even if this object is destroyed.
class Peer {
 public:
  struct Message {
    uint32_t node;
    uint32_t pid;
    std::string data;
  };

  // The group and each message may have any bytes, including null bytes.
  Peer(uint32_t node, const std::string& group)
      : number_(cmapsim_peer_join(node, group.data(), group.size())) {}

  void Send(const std::string& data) const { cmapsim_peer_send(number_, data.data(), data.size()); }
  void Leave() const { cmapsim_peer_leave(number_); }
  std::vector<Message> Received() const {
    size_t count = 0;
    const cmapsim_message* const all = cmapsim_peer_received(number_, &count);
    std::vector<Message> messages;
    for (size_t i = 0; i < count; ++i)
      messages.push_back({all[i].node, all[i].pid, std::string(all[i].data, all[i].size)});
    return messages;
  }

 private:
  int number_;
};

}  // namespace cmapsim
