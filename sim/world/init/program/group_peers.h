// The processes in CPG groups beside a program (peer_process.h), as their parent sees them. It
// never blocks on them, because a step can take as long as a change of the membership.
//
//   peers.Ask(step, node, [](const std::string& answer) { ... });
//   peers.AddPolled(polled); poll(...); peers.TakeAnswers();
#pragma once

#include <poll.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/plan/client/message_channel.h"
#include "sim/plan/plan.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

class GroupPeers {
 public:
  using OnAnswer = std::function<void(const std::string& answer)>;

  // The first `join_group` for a number starts its process on `node`. Other steps need no node.
  // A process takes its steps in order.
  void Ask(const Step& step, Node* node, OnAnswer on_answer);

  void AddPolled(std::vector<pollfd>& polled) const;
  // Passes on the answers that have come, and waits this long for each of the others.
  void TakeAnswers(int timeout_ms = 0);
  [[nodiscard]] bool IsBusy() const;

 private:
  struct Request {
    std::string bytes;
    OnAnswer on_answer;
  };
  struct Peer {
    void SendFirst() const;

    std::optional<MessageChannel> channel;
    const Node* node = nullptr;
    // Only the first has been sent, so that the two processes never both block in a write.
    std::deque<Request> requests;
  };

  std::map<int32_t, Peer> peers_;
};

}  // namespace init
}  // namespace cmapsim
