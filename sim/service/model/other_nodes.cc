#include "sim/service/model/other_nodes.h"

#include <algorithm>

#include "sim/core/text.h"
#include "sim/plan/operations.h"
#include "sim/service/model/cluster_view.h"

namespace cmapsim::model {
namespace {

constexpr uint32_t kFirstPeerPid = 5'000'000;  // above the highest pid of Linux

uint32_t LocalNodeOf(const cmap::KeyTable& keys) {
  return ReadCluster(KeyReader([&keys](auto key) { return keys.Find(key); })).local_id;
}

}  // namespace

bool RestartsLocalNode(const Step& step, const cmap::KeyTable& first_keys) {
  return step.op == Op::kReset && step.node == LocalNodeOf(first_keys);
}

cmap::CsError OtherNodes::Take(const Step& step) {
  needs_model_ = needs_model_ || NeedsCluster(step.op);
  if (IsOfGroupPeer(step.op)) return TakeStepOfPeer(step);
  if (step.op == Op::kCut || step.op == Op::kHeal) {
    partitions_ = step.partitions;
    return cmap::CsError::kOk;
  }
  if (step.op == Op::kReset) EndProcessesOf(step.node);
  SetRunning(step.node, StartsNode(step));
  return cmap::CsError::kOk;
}

cmap::CsError OtherNodes::TakeWhileDead(const Step& step, const cmap::KeyTable& first_keys) {
  SetRunning(LocalNodeOf(first_keys), false);
  const cmap::CsError result = Take(step);
  if (result != cmap::CsError::kOk || step.op != Op::kSay) return result;
  const Peer& sender = peers_.at(step.peer);
  for (const int32_t peer : ReceiversOf(sender.node, sender.group))
    Store(peer, {sender.node, sender.pid, step.bytes});
  return result;
}

cmap::CsError OtherNodes::TakeStepOfPeer(const Step& step) {
  const bool is_known = peers_.contains(step.peer);
  if (step.op != Op::kJoinGroup && !is_known) return cmap::CsError::kBadHandle;
  Peer& peer = peers_[step.peer];
  if (step.op != Op::kJoinGroup) {
    if (!peer.is_in_group) return cmap::CsError::kLibrary;
    peer.is_in_group = step.op != Op::kLeaveGroup;
    return cmap::CsError::kOk;
  }
  if (is_known && (peer.is_in_group || peer.node != step.node)) return cmap::CsError::kExist;
  peer.node = step.node;
  peer.pid = kFirstPeerPid + static_cast<uint32_t>(step.peer);
  peer.group = step.bytes;
  peer.is_in_group = IsRunning(step.node).value_or(true);
  return peer.is_in_group ? cmap::CsError::kOk : cmap::CsError::kLibrary;
}

void OtherNodes::SetRunning(uint32_t node, bool is_running) {
  running_[node] = is_running;
  if (!is_running) EndProcessesOf(node);
}

void OtherNodes::EndProcessesOf(uint32_t node) {
  for (auto& [number, peer] : peers_) peer.is_in_group = peer.is_in_group && peer.node != node;
}

std::optional<bool> OtherNodes::IsRunning(uint32_t node) const {
  const auto at = running_.find(node);
  return at == running_.end() ? std::nullopt : std::optional(at->second);
}

bool OtherNodes::CanTalk(uint32_t one, uint32_t other) const {
  return std::ranges::all_of(partitions_, [=](const std::vector<uint32_t>& nodes) {
    return std::ranges::count(nodes, one) == std::ranges::count(nodes, other);
  });
}

std::vector<int32_t> OtherNodes::ReceiversOf(uint32_t node, std::string_view group) const {
  std::vector<int32_t> numbers;
  for (const auto& [number, peer] : peers_) {
    if (peer.is_in_group && peer.group == group && CanTalk(node, peer.node))
      numbers.push_back(number);
  }
  return numbers;
}

std::string OtherNodes::TextOfMessages(int32_t peer, size_t first) const {
  const auto at = peers_.find(peer);
  if (at == peers_.end()) return "CS_ERR_BAD_HANDLE";
  std::string text = "CS_OK";
  for (size_t i = first; i < at->second.received.size(); ++i) {
    const Message& message = at->second.received[i];
    text += " " + std::to_string(message.node) + ":" + std::to_string(message.pid) + ":";
    AppendEscaped(message.bytes, text);
  }
  return text;
}

}  // namespace cmapsim::model
