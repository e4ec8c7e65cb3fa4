// The part of Body that controls the cluster and the processes in its CPG groups.
#include <algorithm>
#include <cstdlib>
#include <string>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/service/server/endpoint.h"
#include "sim/world/corosync/configuration.h"
#include "testing/unit/body.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr std::string_view kNoSuchNode = "CS_ERR_NOT_EXIST";

// Real daemons add the id to their answer.
std::string MessageOnNode(std::string_view answer, const std::vector<uint32_t>& named) {
  std::string ids(Trimmed(answer.substr(kNoSuchNode.size())));
  if (ids.empty()) {
    for (const uint32_t id : named) AddListed(ids, std::to_string(id), " or ");
  }
  return "invalid node id " + ids + "; expected a node in the cluster's nodelist";
}

}  // namespace

void Body::UseConfigurationOfCommand() {
  const char* const text = std::getenv(kConfigurationVariable);
  if (text == nullptr) return;
  const TestCall call;
  has_cluster_of_command_ = true;
  Plan plan = plan_;
  plan.cluster.config = text;
  SwitchToPlan("--config", "", std::move(plan));
}

void Body::UseCluster(const char* function_name, const PlannedCluster& cluster) {
  const TestCall call;
  RequireStartOfTest(function_name,
                     std::exchange(has_given_cluster_, true) && cluster != plan_.cluster);
  if (cluster == plan_.cluster) return;  // the body has been started again for it
  Plan plan = plan_;
  plan.cluster = cluster;
  SwitchToPlan(function_name, "", std::move(plan));
}

// Real daemons answer a step only when they have settled.
std::string Body::AskWhenSettled(int64_t question) {
  std::string answer = engine_.Ask(question, Step());
  for (Nanos waited_ns = 0; answer == server::kUnsettled; answer = engine_.Ask(question, Step())) {
    const Nanos pause_ns = std::max(waited_ns / 4, 2 * kMillisecond);
    engine_.Sleep(pause_ns);
    waited_ns += pause_ns;
  }
  return answer;
}

void Body::CheckAnswerToChange(const char* function_name, const Step& step,
                               const std::string& answer) {
  // If corosync rejects the new file, a client sees that in config.reload_status.
  if (answer == "CS_OK" || (step.op == Op::kReload && answer == "CS_ERR_INVALID_PARAM")) return;
  if (!answer.starts_with(kNoSuchNode)) FailForMisuse(function_name, answer);
  FailForMisuse(function_name, MessageOnNode(answer, NodesNamedBy(step)) +
                                   (step.op == Op::kMember ? ", other than the local one" : ""));
}

void Body::ChangeCluster(const char* function_name, std::vector<Step> steps) {
  const TestCall call;
  if (steps.empty()) return;
  if (engine_.HasRealCorosync())
    return CheckAnswerToChange(function_name, steps.front(), SendChange(function_name, steps));
  for (const Step& step : steps)
    CheckAnswerToChange(function_name, step, SendChange(function_name, {step}));
  // A restart of the local node leaves it dead for a millisecond.
  if (AskWhenSettled(server::kAsksIfSettled) == "dead" && steps.front().op == Op::kReset)
    engine_.Sleep(2 * kMillisecond);
}

std::span<const uint32_t> Body::Members() {
  const TestCall call;
  const char* const name = "cmapsim_members";
  AwaitService(name);
  const std::string answer = AskWhenSettled(server::kAsksForMembers);
  std::string_view ids = answer;
  if (TakeTo(ids, " ") != "CS_OK" && !MayServiceHaveDied()) {
    FailForMisuse(name,
                  "the local corosync is not running, so it has no members; call cmapsim_start "
                  "(Start in C++) first");
  }
  members_.clear();
  while (!ids.empty()) members_.push_back(ParseNumber<uint32_t>(TakeTo(ids, " ")).value_or(0));
  std::ranges::sort(members_);
  return members_;
}

// Peers ------------------------------------------------------------------------------------------

Body::Peer& Body::FindPeer(const char* function_name, int peer) {
  const auto at = peers_.find(peer);
  if (at == peers_.end()) FailForMisuse(function_name, "expected a result of cmapsim_peer_join");
  return at->second;
}

// A property cannot know which nodes its generated events have stopped.
void Body::CheckAnswerOfPeer(const char* function_name, uint32_t node, const std::string& answer) {
  // A paused simulated service takes the step when it continues.
  if (answer == "CS_OK" || answer == "stopped") return;
  if (answer.starts_with(kNoSuchNode)) FailForMisuse(function_name, MessageOnNode(answer, {node}));
  if (answer != "CS_ERR_LIBRARY") FailForMisuse(function_name, "the peer's call failed: " + answer);
  if (allows_unreached_faults_ || reports_.HasNote(CMAPSIM_NOTE_PROPERTY)) return;
  FailForMisuse(function_name,
                "the peer has no connection to corosync, because node " + std::to_string(node) +
                    " has left or restarted; create a new peer on a running node, or call "
                    "AllowUnreachedFaults() to ignore this step");
}

int Body::StartPeer(Step join) {
  const TestCall call;
  const char* const name = "cmapsim_peer_join";
  join.peer = peers_.empty() ? 1 : peers_.rbegin()->first + 1;
  for (const Step& step : plan_.steps) {
    if (IsOfGroupPeer(step.op)) join.peer = std::max(join.peer, step.peer + 1);
  }
  peers_.emplace(join.peer, Peer{join.node});
  CheckAnswerOfPeer(name, join.node, SendSteps({join}));
  return join.peer;
}

void Body::TakeStepOfPeer(const char* function_name, int number, Step step) {
  const TestCall call;
  Peer& peer = FindPeer(function_name, number);
  if (peer.has_left) FailForMisuse(function_name, "the peer has left its group");
  step.peer = number;
  peer.has_left = step.op == Op::kLeaveGroup;
  const std::string answer = SendSteps({step});
  // The loss of its node has already removed the peer from the group.
  if (step.op == Op::kLeaveGroup && answer == "CS_ERR_LIBRARY") return;
  CheckAnswerOfPeer(function_name, peer.node, answer);
}

std::span<const cmapsim_message> Body::ReceivedBy(int number) {
  const TestCall call;
  const char* const name = "cmapsim_peer_received";
  Peer& peer = FindPeer(name, number);
  Step question;
  question.op = Op::kGet;
  question.peer = number;
  question.context = peer.messages.size();
  const std::string answer = engine_.Ask(server::kAsksForMessages, question);
  std::string_view rest = answer;
  if (TakeTo(rest, " ") != "CS_OK") FailForMisuse(name, answer);
  for (size_t index = question.context; !rest.empty(); ++index) {
    std::string_view message = TakeTo(rest, " ");
    if (index < peer.messages.size()) continue;  // another thread has asked meanwhile
    const uint32_t node = ParseNumber<uint32_t>(TakeTo(message, ":")).value_or(0);
    const uint32_t pid = ParseNumber<uint32_t>(TakeTo(message, ":")).value_or(0);
    const std::string& text = peer.texts.emplace_back(Unescape(message).value_or(""));
    peer.messages.push_back({node, pid, text.c_str(), text.size()});
  }
  return peer.messages;
}

}  // namespace unit
}  // namespace cmapsim
