#include "sim/world/init/program/group_peers.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>

#include "sim/world/init/program/peer_process.h"

namespace cmapsim {
inline namespace init {

void GroupPeers::Peer::SendFirst() const {
  const OnNode there(node->index());  // data wakes only the threads on the sender's node
  // If the process is gone, TakeAnswers finds the end of the channel.
  static_cast<void>(channel->Send(requests.front().bytes));
}

void GroupPeers::Ask(const Step& step, Node* node, OnAnswer on_answer) {
  const bool joins = step.op == Op::kJoinGroup;
  if (!peers_.contains(step.peer) && !joins) return on_answer("CS_ERR_BAD_HANDLE");
  Peer& peer = peers_[step.peer];
  if (!peer.channel) {
    std::array<int, 2> ends = {-1, -1};
    const bool has_ends = socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0;
    const pid_t pid = has_ends ? node->Fork() : -1;
    if (pid == 0) ServeAsPeer(ends[1]);
    close(ends[1]);
    peer.channel.emplace(ends[0]);
    peer.node = node;
    if (pid < 0) {
      peers_.erase(step.peer);
      return on_answer("CS_ERR_NO_RESOURCES");
    }
  }
  if (joins && node != peer.node) return on_answer("CS_ERR_EXIST");
  peer.requests.push_back({RequestForPeer(step), std::move(on_answer)});
  if (peer.requests.size() == 1) peer.SendFirst();
}

void GroupPeers::AddPolled(std::vector<pollfd>& polled) const {
  for (const auto& [number, peer] : peers_) {
    if (!peer.requests.empty()) polled.push_back({peer.channel->fd(), POLLIN, 0});
  }
}

void GroupPeers::TakeAnswers(int timeout_ms) {
  for (auto& [number, peer] : peers_) {
    while (!peer.requests.empty() && peer.channel->WaitReadable(timeout_ms)) {
      std::string answer;
      if (!peer.channel->Receive(answer)) answer = "CS_ERR_LIBRARY";
      peer.requests.front().on_answer(answer);
      peer.requests.pop_front();
      if (!peer.requests.empty()) peer.SendFirst();
    }
  }
}

bool GroupPeers::IsBusy() const {
  return std::ranges::any_of(peers_, [](const auto& one) { return !one.second.requests.empty(); });
}

}  // namespace init
}  // namespace cmapsim
