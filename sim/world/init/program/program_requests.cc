// The part of ProgramSteps that answers the requests of an adopted process, such as a unit test.
#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <thread>

#include "sim/core/process/files.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/program/membership.h"
#include "sim/world/init/program/program_steps.h"

namespace cmapsim {
inline namespace init {
namespace {

bool ReceiveExactly(int fd, void* bytes, size_t size) {
  return recv(fd, bytes, size, MSG_WAITALL) == static_cast<ssize_t>(size);
}

bool HasEndedByItself(const Node& node) {
  const int status = node.corosync().status();
  return !node.corosync().running() && !(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
}

}  // namespace

void ProgramSteps::ListenForRequests() {
  const sockaddr_un address = AbstractAddress(kRequestSocket + 1);
  requests_ = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  // Ignore a failure here, because the program then reports that it cannot reach the service.
  if (bind(requests_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      listen(requests_, SOMAXCONN) != 0) {
    close(requests_);
    requests_ = -1;
  }
}

void ProgramSteps::ReadRequest() {
  const int asker = accept4(requests_, nullptr, nullptr, SOCK_CLOEXEC);
  const Reply reply = [asker](const std::string& answer) {
    static_cast<void>(SendAll(asker, answer + "\n"));
    close(asker);
  };
  char zero = 0;
  uint32_t size = 0;
  int64_t number = 0;
  std::optional<Plan> plan;
  if (ReceiveExactly(asker, &zero, 1) && ReceiveExactly(asker, &size, sizeof size) &&
      size > sizeof number && ReceiveExactly(asker, &number, sizeof number)) {
    std::string bytes(size - sizeof number, '\0');
    if (ReceiveExactly(asker, bytes.data(), bytes.size())) plan = DecodePlan(bytes);
  }
  if (!plan || plan->steps.empty()) return reply("error: the request has no step");
  for (Step& step : plan->steps) step.id += static_cast<int32_t>(number);
  AnswerRequest(number, plan->steps, reply);
}

// Only a change of the membership can have several steps, which happen together.
void ProgramSteps::AnswerRequest(int64_t number, const std::vector<Step>& steps,
                                 const Reply& reply) {
  for (const Step& step : steps) {
    for (const uint32_t id : NodesNamedBy(step)) {
      const Node* const node = FindNode(id);
      if (node == nullptr || (node == &first_ && step.op == Op::kMember) ||
          (StartsNode(step) && !IsListed(nodes_, id)))
        return reply("CS_ERR_NOT_EXIST " + std::to_string(id));
    }
  }
  const Step& step = steps.front();
  if (number == server::kAsksForMessages) return group_peers_.Ask(step, nullptr, reply);
  if (IsOfGroupPeer(step.op)) return AskGroupPeer(step, reply);
  if (ChangesMembership(step) && !IsStopped(first_)) return ChangeMembershipAndReply(steps, reply);
  const bool starts = step.op == Op::kService && !first_.corosync().running();
  const bool may_remove_node = step.op == Op::kReload && !step.deleted.empty();
  const std::string answer = AnswerAtOnce(number, step);
  if (answer != "CS_OK" || nodes_.size() == 1 || !IsActive(first_) || !(starts || may_remove_node))
    return reply(answer);
  AfterMemberships(starts, [=](bool /*has_formed*/) { reply(answer); });
}

// Another thread waits, so that further changes at this moment are part of the same transition.
void ProgramSteps::AfterMemberships(bool has_started_node, std::function<void(bool)> then) {
  ++awaited_changes_;
  std::thread([this, has_started_node, then = std::move(then)] {
    const bool has_formed = AwaitMemberships(nodes_, unconnected_);
    if (has_formed && has_started_node && IsActive(first_)) AwaitSecondHeartbeat(unconnected_);
    --awaited_changes_;
    then(has_formed);
  }).detach();
}

void ProgramSteps::ChangeMembershipAndReply(const std::vector<Step>& steps, const Reply& reply) {
  std::vector<const Node*> started;
  for (const Step& step : steps) {
    trace_.OnStep(step, "CS_OK");
    ChangeMembership(step);
    if (StartsNode(step)) started.push_back(FindNode(step.node));
  }
  AfterMemberships(!started.empty(), [started, reply](bool has_formed) {
    const auto has_ended = [](const Node* node) { return HasEndedByItself(*node); };
    reply(std::ranges::any_of(started, has_ended) ? "the node's daemon has exited after its start"
          : has_formed                            ? "CS_OK"
                       : "the memberships have not formed after " + FormatDuration(kLongestChange));
  });
}

std::string ProgramSteps::AnswerAtOnce(int64_t number, const Step& step) {
  if (step.op == Op::kService) {
    trace_.OnStep(step, "CS_OK");
    const bool was_dead = !first_.corosync().running();
    ApplyToDaemon(step.action, first_);
    // The program may connect right after the answer.
    if (was_dead && first_.corosync().running()) {
      of_adopted_.Disconnect();
      of_adopted_.AwaitDaemon();
      AwaitPeers(1000);
    }
    return "CS_OK";
  }
  if (!first_.corosync().running()) return "dead";
  if (IsStopped(first_)) return "stopped";
  if (number == server::kAsksForMembers) {
    std::string ids;
    for (const uint32_t id : of_adopted_.Members()) ids += " " + std::to_string(id);
    return ids.empty() ? "dead" : "CS_OK" + ids;
  }
  if (step.op == Op::kGet) return of_adopted_.Get(*step.key);
  std::string result =
      step.op == Op::kReload ? CsErrorName(ReloadAll(step)) : of_adopted_.CarryOut(step);
  trace_.OnStep(step, result);
  return result;
}

}  // namespace init
}  // namespace cmapsim
