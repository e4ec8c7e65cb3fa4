#include "sim/world/init/program/membership.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/core/text.h"
#include "sim/world/corosync/nodelist.h"
#include "sim/world/init/node_links.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr Nanos kPauseBetweenRounds = 100 * kMillisecond;

std::vector<const Node*> ListedNodes(const std::deque<Node>& nodes) {
  const std::vector<ListedNode> nodelist = NodesOf(nodes.front().Configuration());
  std::vector<const Node*> listed;
  for (const Node& node : nodes) {
    if (std::ranges::count(nodelist, node.machine().id, &ListedNode::id) > 0)
      listed.push_back(&node);
  }
  return listed;
}

bool HasExpectedMembers(const Node& node, const std::deque<Node>& nodes,
                        const std::vector<const Node*>& listed, CorosyncClient& client) {
  const OnNode there(node.index());
  return std::ranges::all_of(nodes, [&](const Node& other) {
    return client.IsMember(other.machine().id) ==
           (std::ranges::count(listed, &other) > 0 && IsActive(other) &&
            CanTalk(node.index(), other.index()));
  });
}

}  // namespace

bool IsStopped(const Node& node) {
  return std::ranges::any_of(UsedThreads(), [&node](const Thread& thread) {
    return thread.state != State::kFree && thread.process == node.corosync().pid() &&
           thread.stopped;
  });
}

bool IsActive(const Node& node) { return node.corosync().running() && !IsStopped(node); }

bool IsListed(const std::deque<Node>& nodes, uint32_t id) {
  return std::ranges::any_of(ListedNodes(nodes),
                             [id](const Node* node) { return node->machine().id == id; });
}

void AwaitSecondHeartbeat(const CorosyncClient& unconnected) {
  CorosyncClient client = unconnected;
  const std::string answer = client.Get("runtime.config.totem.interface.0.knet_ping_interval");
  client.Disconnect();
  const std::string_view interval_ms = std::string_view(answer).substr(answer.find(':') + 1);
  Sleep(ParseNumber<Nanos>(interval_ms).value_or(0) * kMillisecond);
}

bool AwaitMemberships(const std::deque<Node>& nodes, const CorosyncClient& unconnected) {
  std::map<int, CorosyncClient> clients;  // by the index of the node
  const auto all_agree = [&] {
    const std::vector<const Node*> listed = ListedNodes(nodes);
    return std::ranges::all_of(listed, [&](const Node* node) {
      CorosyncClient& client = clients.try_emplace(node->index(), unconnected).first->second;
      return !IsActive(*node) || HasExpectedMembers(*node, nodes, listed, client);
    });
  };
  const Nanos end_ns = TheClock().now + kLongestChange;
  // A daemon answers no request while it synchronises. So the first round ends only when a
  // restarted node has joined, and the second when the others have synchronised with it.
  int rounds = 0;
  while (rounds < 2 && TheClock().now < end_ns) {
    rounds = all_agree() ? rounds + 1 : 0;
    if (rounds == 0) Sleep(kPauseBetweenRounds);
  }
  for (auto& [index, client] : clients) {
    const OnNode there(index);
    client.Disconnect();
  }
  return rounds == 2;
}

}  // namespace init
}  // namespace cmapsim
