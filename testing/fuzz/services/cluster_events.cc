#include "testing/fuzz/services/cluster_events.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/core/words.h"
#include "sim/host/tasks/signals.h"
#include "testing/fuzz/running_input.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/environment.h"
#include "testing/fuzz/services/event_callbacks.h"
#include "testing/fuzz/user_variables.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

using model::Group;
using model::NodeIds;

std::map<std::string, std::vector<std::string>, std::less<>> g_sent;  // by group
constinit bool g_has_foreign_message = false;
constinit unsigned g_recorded_events = 0;

// Adds an event to the report of a finding.
void RecordEvent(const std::string& text) {
  constexpr unsigned kMostEvents = 64;
  if (g_recorded_events > kMostEvents) return;
  RunningInput::Current()->RecordFactOutsidePlan(
      "after " + FormatDuration(g_host->Now()) + ", " +
      (g_recorded_events++ < kMostEvents ? text
                                         : "more peer events followed, which are not listed"));
}

void ChangeMembers(const NodeIds& leaving, const NodeIds& joining) {
  TheDaemon().membership().ChangeMembers(leaving, joining);
}

// Nodes -------------------------------------------------------------------------------------------

enum class NodeState : uint8_t { kMember, kAbsent, kAny };

NodeIds OtherNodes(NodeState state) {
  const model::ClusterView& cluster = TheCluster();
  NodeIds ids;
  for (const model::ListedNode& node : cluster.nodes) {
    const NodeState its = cluster.IsMember(node.id) ? NodeState::kMember : NodeState::kAbsent;
    if (node.id != cluster.local_id && (state == NodeState::kAny || state == its))
      ids.push_back(node.id);
  }
  return ids;
}

// The result is empty if `ids` is.
NodeIds OneNodeOf(const NodeIds& ids, uint8_t choice) {
  return ids.empty() ? ids : NodeIds{ids[choice % ids.size()]};
}

NodeIds SomeNodesOf(const NodeIds& ids, uint8_t bits) {
  NodeIds some;
  for (size_t i = 0; i < ids.size(); ++i) {
    if ((bits >> i % 8) % 2 != 0) some.push_back(ids[i]);
  }
  return some.empty() ? ids : some;
}

void ChangeOneNode(const ClusterAction& action) {
  const bool returns = action.verb == ClusterVerb::kNodeReturns;
  const bool fails = action.verb == ClusterVerb::kNodeFails;
  const NodeIds node =
      OneNodeOf(OtherNodes(returns ? NodeState::kAbsent : NodeState::kMember), action.node);
  if (node.empty()) return;
  if (fails || action.choice % 2 != 0) TheGroups().EndProcessesOfNode(node[0]);
  ChangeMembers(returns ? NodeIds() : node, fails ? NodeIds() : node);
}

// Peers -------------------------------------------------------------------------------------------

// Before the program joins any group, an action can select one of the first two that it will join.
Group& GroupOfAction(const ClusterAction& action) {
  std::deque<Group>& groups = TheGroups().all();
  const auto named = static_cast<size_t>(
      std::ranges::count_if(groups, [](const Group& each) { return each.name.has_value(); }));
  const size_t index = named > 0 ? action.group % named : action.group % 4 / 3;
  if (groups.size() <= index) groups.resize(index + 1);
  return groups[index];
}

std::string DescribePeer(const cpg_address& peer) {
  return "process " + std::to_string(peer.pid) + " of node " + std::to_string(peer.nodeid);
}

std::string DescribeGroup(const Group& group) {
  return group.name ? "the group " + Quoted(std::string_view(group.name->value, group.name->length))
                    : "a group that the program joins later";
}

// Returns a peer on the action's node, which first joins if necessary, as does the node. Most nodes
// get only one process, and some of those have the same pid as the program.
std::optional<cpg_address> FindOrAddPeer(const ClusterAction& action, Group& group) {
  const NodeIds node = OneNodeOf(OtherNodes(NodeState::kAny), action.node);
  if (node.empty()) return std::nullopt;
  const unsigned choice = action.verb == ClusterVerb::kPeerJoins ? action.choice % 16 : 0;
  const bool is_further = choice >= 14;
  const uint32_t pid =
      choice == 13 ? kClientPid : (is_further ? 1000 * choice : 2000) + node[0] % 1000;
  const bool is_member = TheCluster().IsMember(node[0]);
  const model::Processes& list = is_member ? group.peers : group.unreachable;
  const auto known = std::ranges::find_if(list, [&](const cpg_address& each) {
    return each.nodeid == node[0] && (!is_further || each.pid == pid);
  });
  const bool is_new = known == list.end();
  const cpg_address peer = is_new ? cpg_address{node[0], pid, CPG_REASON_JOIN} : *known;
  if (is_new) {
    if (!TheGroups().AddPeer(group, peer.nodeid, peer.pid)) return std::nullopt;
    RecordEvent(DescribePeer(peer) + " joined " + DescribeGroup(group));
  }
  if (!is_member) ChangeMembers({}, node);
  return peer;
}

void RemovePeer(Group& group, size_t index, cpg_reason_t reason) {
  const cpg_address peer = group.peers[index];
  RecordEvent(DescribePeer(peer) + " left " + DescribeGroup(group));
  TheGroups().RemovePeer(group, peer.nodeid, peer.pid, reason);
}

void NoteExactCopy() {
  const HarnessScope harness;
  RunningInput& input = *RunningInput::Current();
  if (input.MayInject()) input.NoteInjection();
  input.RecordFactOutsidePlan("the program received a message from a peer; set " +
                              SettingWithoutFaultKind(input.target(), CMAPSIM_MESSAGES) +
                              " to search without such messages");
}

void NoteForeignMessage() {
  g_has_foreign_message = true;
  NoteExactCopy();
}

void SendMessageOfPeer(const ClusterAction& action) {
  constexpr size_t kShownBytes = 64;
  Group& group = GroupOfAction(action);
  const std::optional<cpg_address> peer = FindOrAddPeer(action, group);
  if (!peer || !group.name) return;
  const auto sender = [](uint32_t node, uint32_t pid) {
    return MessageSender{node, pid, TheCluster().Find(node)->name};
  };
  const std::optional<PeerMessage> message =
      ComposeMessage(action, g_sent[std::string(model::TextOf(*group.name))],
                     sender(TheCluster().local_id, kClientPid), sender(peer->nodeid, peer->pid));
  if (!message) return;
  const std::string_view bytes = message->bytes;
  RecordEvent(DescribePeer(*peer) + " sent " + (message->is_exact_copy ? "a copy of " : "") +
              Count(bytes.size(), "byte") + " to " + DescribeGroup(group) + ": " +
              FormatValue(ValueType::kBinary, bytes.substr(0, kShownBytes)));
  g_on_message_of_peer = message->is_exact_copy ? &NoteExactCopy : &NoteForeignMessage;
  TheGroups().DeliverFromPeer(group, peer->nodeid, peer->pid, message->bytes);
  g_on_message_of_peer = nullptr;
}

// Faults ------------------------------------------------------------------------------------------

void RefuseNextRequests(const ClusterAction& action) {
  constexpr std::array<unsigned, 8> kCounts = {1, 1, 1, 2, 3, 6, 12, 40};
  RefuseRequests(action.node % (action.node < 128 ? 2 : 16),
                 kCounts[action.choice % kCounts.size()]);
}

void RequestShutdownAsClient(const ClusterAction& action) {
  RunningInput& input = *RunningInput::Current();
  const auto flags = action.choice % 2 != 0 ? COROSYNC_CFG_SHUTDOWN_FLAG_REGARDLESS
                                            : COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST;
  if (!input.MayInjectClusterFault() || !TheDaemon().shutdown().RequestAsOtherClient(flags)) return;
  input.NoteInjection();
  RecordEvent("another client asked corosync to shut down");
}

void CarryOutClusterAction(const ClusterAction& action) {
  if (action.verb == ClusterVerb::kRefusals) return RefuseNextRequests(action);
  if (!g_host->service().alive()) return;
  TheDaemon().membership().Update();
  switch (action.verb) {
    case ClusterVerb::kNodeFails:
    case ClusterVerb::kNodeReturns:
    case ClusterVerb::kNodeFlaps:
      return ChangeOneNode(action);
    case ClusterVerb::kPartition:
      return ChangeMembers(SomeNodesOf(OtherNodes(NodeState::kMember), action.choice), {});
    case ClusterVerb::kMerge:
      return ChangeMembers({}, SomeNodesOf(OtherNodes(NodeState::kAbsent), action.choice));
    case ClusterVerb::kPeerJoins:
      return void(FindOrAddPeer(action, GroupOfAction(action)));
    case ClusterVerb::kPeerLeaves:
      if (Group& group = GroupOfAction(action); !group.peers.empty()) {
        RemovePeer(group, action.node % group.peers.size(),
                   action.choice % 2 != 0 ? CPG_REASON_PROCDOWN : CPG_REASON_LEAVE);
      }
      return;
    case ClusterVerb::kShutdown:
      return RequestShutdownAsClient(action);
    case ClusterVerb::kCopy:
    case ClusterVerb::kEditedCopy:
    case ClusterVerb::kOwnMessage:
      return SendMessageOfPeer(action);
    case ClusterVerb::kRefusals:
    case ClusterVerb::kEdit:
      return;
  }
}

// Returns the time of the last one.
Nanos ScheduleClusterActions(std::span<const ClusterAction> actions, Nanos begin_ns) {
  Nanos last_ns = begin_ns;
  for (const ClusterAction& action : actions) {
    last_ns = std::max(last_ns, begin_ns + action.at_ns);
    RunAt(begin_ns + action.at_ns, [&action] { CarryOutClusterAction(action); });
  }
  return last_ns;
}

}  // namespace

void ResetServices() {
  g_has_foreign_message = false;
  g_recorded_events = 0;
  ResetConnections();
  ResetDaemon({&EnvironmentOfFuzzer(), &EndConnections, &DisconnectClosedConnections});
  g_sent.clear();
}

void RememberMessageOfProgram(const cpg_name& group, std::string message) {
  constexpr size_t kMostRemembered = 16;
  if (RunningInput::Current()->extras().cluster_actions.empty()) return;
  std::vector<std::string>& sent = g_sent[std::string(model::TextOf(group))];
  if (sent.size() == kMostRemembered) sent.erase(sent.begin());
  sent.push_back(std::move(message));
}

void BeginClusterActions(std::span<const ClusterAction> actions) {
  ScheduleClusterActions(actions, 0);
  g_host->time().RunDueEvents();
}

Nanos RepeatClusterActions(std::span<const ClusterAction> actions) {
  if (actions.empty()) return 0;
  SetServiceTimer(g_host->Now(), [] {
    CarryOutClusterAction({.verb = ClusterVerb::kMerge});
    for (Group& group : TheGroups().all()) {
      while (!group.peers.empty()) RemovePeer(group, 0, CPG_REASON_LEAVE);
    }
  });
  return ScheduleClusterActions(actions, g_host->Now() + kSecond) - g_host->Now();
}

bool HasReceivedForeignMessage() { return g_has_foreign_message; }

}  // namespace fuzz
}  // namespace cmapsim
