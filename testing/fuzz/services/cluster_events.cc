#include "testing/fuzz/services/cluster_events.h"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/host/tasks/signals.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/environment.h"
#include "testing/fuzz/services/event_callbacks.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

using model::Group;
using model::NodeIds;

std::map<std::string, std::vector<std::string>, std::less<>> g_sent;  // by group
constinit bool g_has_foreign_message = false;
constinit size_t g_recorded_bytes = 0;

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
  if (fails || action.choice % 2 != 0) {
    TheGroups().EndProcessesOfNode(node[0]);
    if (!TheGroups().all().empty())
      RunningInput::Current()->AddLaterStep(Op::kReset).node = node[0];
  }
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

// For the plan of a report: see inputs/peer_steps.h.
Step& RecordStepOfPeer(Op op, const Group& group, const cpg_address& peer) {
  const std::deque<Group>& groups = TheGroups().all();
  const auto at = std::ranges::find(groups, &group, [](const Group& each) { return &each; });
  Step& step = RunningInput::Current()->AddLaterStep(op);
  step.node = peer.nodeid;
  step.context = static_cast<uint64_t>(at - groups.begin()) << 32 | peer.pid;
  return step;
}

// Returns a peer on the node, which first joins the group if necessary. Most nodes get only one
// process, and some of those have the same pid as the program.
std::optional<cpg_address> FindOrAddPeerOn(uint32_t node, unsigned choice, Group& group) {
  const bool is_further = choice >= 14;
  const uint32_t pid =
      choice == 13 ? kClientPid : (is_further ? 1000 * choice : 2000) + node % 1000;
  const bool is_member = TheCluster().IsMember(node);
  const model::Processes& list = is_member ? group.peers : group.unreachable;
  const auto known = std::ranges::find_if(list, [&](const cpg_address& each) {
    return each.nodeid == node && (!is_further || each.pid == pid);
  });
  if (known != list.end()) return *known;
  if (!TheGroups().AddPeer(group, node, pid)) return std::nullopt;
  const cpg_address peer = {node, pid, CPG_REASON_JOIN};
  Step& step = RecordStepOfPeer(Op::kJoinGroup, group, peer);
  step.joined = is_member;
  step.optional = !group.name;
  if (group.name) step.bytes = model::TextOf(*group.name);
  return peer;
}

// The same on the action's node, which also joins the cluster if necessary.
std::optional<cpg_address> FindOrAddPeer(const ClusterAction& action, Group& group) {
  const NodeIds node = OneNodeOf(OtherNodes(NodeState::kAny), action.node);
  if (node.empty()) return std::nullopt;
  const unsigned choice = action.verb == ClusterVerb::kPeerJoins ? action.choice % 16 : 0;
  const std::optional<cpg_address> peer = FindOrAddPeerOn(node[0], choice, group);
  if (peer && !TheCluster().IsMember(node[0])) ChangeMembers({}, node);
  return peer;
}

// The peers of the nodes that were absent arrive together, in one new ring.
void AddPeerOnEachNode(Group& group) {
  for (const uint32_t node : OtherNodes(NodeState::kAny)) FindOrAddPeerOn(node, 0, group);
  ChangeMembers({}, OtherNodes(NodeState::kAbsent));
}

void RemovePeer(Group& group, size_t index, cpg_reason_t reason) {
  const cpg_address peer = group.peers[index];
  RecordStepOfPeer(Op::kLeaveGroup, group, peer);
  if (reason == CPG_REASON_PROCDOWN) {
    RunningInput::Current()->RecordFactOutsidePlan(
        "a peer died (CPG_REASON_PROCDOWN), where the plan lets it leave its group");
  }
  TheGroups().RemovePeer(group, peer.nodeid, peer.pid, reason);
}

void RecordMessage(const Group& group, const cpg_address& peer, const std::string& bytes) {
  constexpr size_t kMostBytes = 16 << 20;
  g_recorded_bytes += bytes.size();
  if (g_recorded_bytes <= kMostBytes) {
    RecordStepOfPeer(Op::kSay, group, peer).bytes = bytes;
  } else {
    RunningInput::Current()->RecordFactOutsidePlan("the peers' messages after the first 16 MiB");
  }
}

void NoteFaithfulCopy() {
  const HarnessScope harness;
  RunningInput& input = *RunningInput::Current();
  if (input.MayInject()) input.NoteInjection();
  input.SetAdvice("The program received a message from a peer; set " +
                  SettingWithoutFaultKind(input.target(), CMAPSIM_MESSAGES) +
                  " to search without such messages.");
}

void NoteForeignMessage() {
  g_has_foreign_message = true;
  NoteFaithfulCopy();
}

void SendMessageOfPeer(const ClusterAction& action) {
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
  RecordMessage(group, *peer, message->bytes);
  g_on_message_of_peer = message->is_faithful_copy ? &NoteFaithfulCopy : &NoteForeignMessage;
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
  input.RecordFactOutsidePlan("another client asked corosync to shut down");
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
    case ClusterVerb::kAllJoin:
      return AddPeerOnEachNode(GroupOfAction(action));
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
    case ClusterVerb::kShape:
    case ClusterVerb::kResize:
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
  g_recorded_bytes = 0;
  ResetConnections();
  ResetDaemon({&EnvironmentOfFuzzer(), &EndConnections, &DisconnectClosedConnections});
  g_sent.clear();
}

void NameGroupsInRecordedSteps() {
  for (Step& step : RunningInput::Current()->later_steps()) {
    if (step.op != Op::kJoinGroup || !step.optional) continue;
    const std::optional<cpg_name>& name = TheGroups().all()[step.context >> 32].name;
    step.optional = !name;
    if (name) step.bytes = model::TextOf(*name);
  }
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
