// What a plan's steps have done to the cluster outside the local corosync: which nodes run, which
// can talk to each other, and the peers in CPG groups. It outlives the local corosync's process.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::model {

// Whether the step restarts the local corosync, which has these initial keys.
[[nodiscard]] bool RestartsLocalNode(const Step& step, const cmap::KeyTable& first_keys);

class OtherNodes {
 public:
  struct Message {
    uint32_t node;
    uint32_t pid;
    std::string bytes;
  };
  struct Peer {
    uint32_t node = 0;
    uint32_t pid = 0;
    std::string group;
    bool is_in_group = false;  // false also once its corosync has ended
    std::vector<Message> received;
  };

  // Applies a step that changes the membership or is of a peer. It delivers no message.
  cmap::CsError Take(const Step& step);
  // The same while the local corosync is dead. Then this also delivers a peer's message.
  cmap::CsError TakeWhileDead(const Step& step, const cmap::KeyTable& first_keys);
  void SetRunning(uint32_t node, bool is_running);
  void EndProcessesOf(uint32_t node);
  // The numbers of the peers that get a message from this node.
  [[nodiscard]] std::vector<int32_t> ReceiversOf(uint32_t node, std::string_view group) const;
  void Store(int32_t peer, Message message) { peers_[peer].received.push_back(std::move(message)); }

  // Nothing: no step has started or stopped the node.
  [[nodiscard]] std::optional<bool> IsRunning(uint32_t node) const;
  [[nodiscard]] const std::map<uint32_t, bool>& running() const { return running_; }
  // The nodes that no partition lists form one more partition.
  [[nodiscard]] bool CanTalk(uint32_t one, uint32_t other) const;
  [[nodiscard]] const std::map<int32_t, Peer>& peers() const { return peers_; }
  // Whether a step has needed more than the keys of CMAP.
  [[nodiscard]] bool needs_model() const { return needs_model_; }
  // The answer to kAsksForMessages (sim/service/server/endpoint.h).
  [[nodiscard]] std::string TextOfMessages(int32_t peer, size_t first) const;

 private:
  cmap::CsError TakeStepOfPeer(const Step& step);

  std::map<uint32_t, bool> running_;
  Partitions partitions_;
  std::map<int32_t, Peer> peers_;
  bool needs_model_ = false;
};

}  // namespace cmapsim::model
