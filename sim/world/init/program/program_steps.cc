#include "sim/world/init/program/program_steps.h"

#include <poll.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <thread>
#include <utility>

#include "sim/core/process/files.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/corosync/setup.h"
#include "sim/world/init/node_links.h"
#include "sim/world/init/program/corosync_service.h"
#include "sim/world/init/program/membership.h"
#include "sim/world/init/program/program_processes.h"
#include "sim/world/init/service/listed_machine.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

bool IsPeerStep(const Step& step) {
  return !HappensOutsideClient(step.op) || step.op == Op::kReload;
}

const std::vector<FirstKey>& FirstKeys(const Plan& plan) {
  return plan.keys ? *plan.keys : plan.added_keys;
}

}  // namespace

ProgramSteps::ProgramSteps(const Plan& plan, std::deque<Node>& nodes, const CorosyncClient& client,
                           int input)
    : state_(CorosyncStateOf(TheMemory())),
      plan_(plan),
      nodes_(nodes),
      unconnected_(client),
      trace_(plan, input) {}

void ProgramSteps::BeginRun() {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : {SIGCHLD, SIGTERM}) sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  signals_ = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
  if (TheAdopted().expected) ListenForRequests();
  RunStepAsPeer(kFirstKeys);
  // Finish the steps without a delay before the program starts, except signals to the program.
  std::vector<size_t> later;
  for (size_t i = 0; i < plan_.steps.size(); ++i) {
    const Step& step = plan_.steps[i];
    if (step.after_ns.value_or(0) > 0 || step.op == Op::kSignal) {
      later.push_back(i);
      continue;
    }
    TakeStep(static_cast<int64_t>(i));
    AwaitEffect(step);
  }
  TheInit().program_start = TheClock().now;
  for (const size_t i : later) {
    const Nanos after_ns = std::max(plan_.steps[i].after_ns.value_or(0), kMicrosecond);
    scheduler_.At(TheInit().program_start + after_ns, kStep, static_cast<int64_t>(i));
    if (plan_.steps[i].op != Op::kSignal) continue;
    state_.last_signal = std::max(state_.last_signal, TheInit().program_start + after_ns);
  }
}

void ProgramSteps::Run() {
  for (;;) {
    while (const auto due = scheduler_.PopDue(TheClock().now)) {
      if (TheEnd().closing != WorldEnd::kNone) continue;
      if (due->kind == kStep) TakeStep(due->a);
      if (due->kind == kStart) ApplyToDaemon(ServiceAction::kStart, first_);
      if (due->kind == kContinue) ApplyToDaemon(ServiceAction::kContinue, first_);
    }
    stall_watch_.Check(scheduler_.NextTime() || awaited_changes_ > 0 || group_peers_.IsBusy() ||
                       TheClock().now < state_.sync_end);
    const Nanos next_ns =
        std::min(scheduler_.NextTime().value_or(kNever), stall_watch_.NextTime().value_or(kNever));
    const timespec wait = ToTimespec(std::max<Nanos>(next_ns - TheClock().now, 0));
    std::vector<pollfd> polled = {
        {signals_, POLLIN, 0}, {link_[0], POLLIN, 0}, {requests_, POLLIN, 0}};
    group_peers_.AddPolled(polled);
    ppoll(polled.data(), polled.size(), next_ns != kNever ? &wait : nullptr, nullptr);
    if (polled[1].revents != 0) AwaitPeers(0);
    group_peers_.TakeAnswers();
    bool ends = false;
    for (signalfd_siginfo signal = {}; read(signals_, &signal, sizeof signal) == sizeof signal;) {
      ends = ends || signal.ssi_signo == SIGTERM;
    }
    ReapDaemons();
    if (ends) return StoreKeysOfDaemon();
    if (polled[2].revents != 0) ReadRequest();
  }
}

void ProgramSteps::TakeStep(int64_t index) {
  const Step& step = plan_.steps[static_cast<size_t>(index)];
  if (IsPeerStep(step)) return AskPeers(index);
  AwaitPeers(1);  // keeps the steps in order; the wait is short, as a stopped daemon never answers
  if (IsOfGroupPeer(step.op)) return AskGroupPeer(step, [](const std::string& /*answer*/) {});
  trace_.OnStep(step, "CS_OK");
  if (step.op == Op::kService || step.op == Op::kSignal) TraceProcesses();
  if (step.op == Op::kService) return ApplyToDaemon(step.action, first_);
  if (step.op == Op::kSignal) {
    if (const pid_t receiver = SignalReceiver(); receiver != 0) kill(receiver, step.signal);
    return;
  }
  if (step.op == Op::kSync) {
    if (TheClock().now >= state_.sync_end) state_.sync_begin = TheClock().now;
    state_.sync_end = std::max(state_.sync_end, TheClock().now + step.duration_ns);
    return;
  }
  ChangesMembership(step) ? ChangeMembership(step) : trace_.Reach(step);
}

// A reload and a change of the membership need rotations of the token before clients see them.
void ProgramSteps::AwaitEffect(const Step& step) {
  constexpr int kPatienceMs = 30'000;
  const auto acts_on_daemon = [](const Step& one) {
    return one.op == Op::kService && one.after_ns.value_or(0) == 0;
  };
  // Wait only briefly if a step may stop or kill the daemon, which would then never answer.
  const bool may_hang = std::ranges::any_of(plan_.steps, acts_on_daemon);
  if (IsOfGroupPeer(step.op)) return group_peers_.TakeAnswers(kPatienceMs);
  const bool forms = ChangesMembership(step) && step.joined;
  if ((step.op != Op::kReload && !forms) || may_hang) return AwaitPeers(1);
  AwaitPeers(kPatienceMs);
  if (forms && !AwaitMemberships(nodes_, unconnected_)) trace_.OnStep(step, "CS_ERR_TIMEOUT");
  Sleep(kSecond);
}

// The line comes first, because the program may end as soon as it sees the step's effect.
void ProgramSteps::AskGroupPeer(const Step& step, const Reply& reply) {
  trace_.OnStep(step, "CS_OK");
  group_peers_.Ask(step, FindNode(step.node), [this, step, reply](const std::string& result) {
    if (result != "CS_OK") trace_.OnStep(step, result);
    reply(result);
  });
}

void ProgramSteps::ChangeMembership(const Step& step) {
  if (step.op == Op::kCut || step.op == Op::kHeal)
    return SetPartitions(partitions_ = step.partitions);
  Node* const node = FindNode(step.node);
  if (node == nullptr) return;
  if (step.op == Op::kReset || !step.joined) ApplyToDaemon(ServiceAction::kKill, *node);
  if (StartsNode(step)) ApplyToDaemon(ServiceAction::kStart, *node);
}

Node* ProgramSteps::FindNode(uint32_t id) const {
  const auto node = std::ranges::find(nodes_, id, [](Node& one) { return one.machine().id; });
  return node == nodes_.end() ? nullptr : &*node;
}

void ProgramSteps::ApplyToDaemon(ServiceAction action, Node& node) {
  const bool starts = action == ServiceAction::kStart;
  if (node.corosync().running() == starts) return;
  starts ? StartDaemon(node) : node.corosync().Apply(action);
  if (&node != &first_) return;
  // ReapDaemons traces a stop later, when waitpid reports it.
  if (action == ServiceAction::kKill) TraceDaemonChange("dies");
  if (action == ServiceAction::kContinue) TraceDaemonChange("continues");
  if (!starts) return;
  TraceDaemonChange("starts");
  state_.prepares = !FirstKeys(plan_).empty() || !plan_.removed_keys.empty();
  if (state_.prepares) AskPeers(kFirstKeys);
}

void ProgramSteps::TraceDaemonChange(std::string_view word) {
  if (TraceWriter* const line = trace_.OfCorosync(word)) line->End();
}

void ProgramSteps::ReapDaemons() {
  int status = 0;
  for (;;) {
    const pid_t pid = waitpid(-1, &status, WNOHANG | WUNTRACED);
    if (pid <= 0) return;
    const Node* const node = NodeOfCorosync(nodes_, pid, status);
    if (node == nullptr) continue;
    const bool by_fault = node == &first_ && std::exchange(state_.raised, false);
    const bool stops = WIFSTOPPED(status);
    if (node == &first_) TraceDaemonChange(stops ? "stops" : "dies");
    if (by_fault) {
      server::PersistentCounters& lasting = state_.lasting;
      const Nanos after_ns = stops ? lasting.continue_after_ns : lasting.restart_after_ns;
      if (after_ns > 0) scheduler_.At(TheClock().now + after_ns, stops ? kContinue : kStart);
    } else if (!stops) {
      NoteEnd(*node);
    }
  }
}

// Only a crash is noted as a failure: the program itself may have caused a clean exit or a SIGKILL.
void ProgramSteps::NoteEnd(const Node& node) {
  const int status = node.corosync().status();
  if (WIFEXITED(status) && WasKilledByClient(node)) return;
  const bool crashed = WIFSIGNALED(status) ? WTERMSIG(status) != SIGKILL : WEXITSTATUS(status) != 0;
  PrintEndOfDaemon(node, crashed);
  if (!crashed) return;
  const std::string how = WIFSIGNALED(status) ? SignalName(WTERMSIG(status))
                                              : "status " + std::to_string(WEXITSTATUS(status));
  TheProgram().Note("corosync-failed " + how + "\n");
}

void ProgramSteps::StoreKeysOfDaemon() {
  if (!first_.corosync().running()) return;
  constexpr unsigned kPatienceSeconds = 5;
  alarm(kPatienceSeconds);  // SIGALRM ends this process if the daemon hangs
  state_.wants_keys = true;
  first_.corosync().Apply(ServiceAction::kContinue);
  static_cast<void>(CorosyncClient(unconnected_).CarryOut(Op::kGet, "totem.version"));
}

void ProgramSteps::AskPeers(int64_t step) {
  if (link_[0] < 0) {
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link_.data()) != 0) return;
    std::thread([this] { ServePeers(); }).detach();
  }
  // The send fails only if the socket is full, after hundreds of steps with a stopped daemon.
  AwaitPeers(1);
  if (send(link_[0], &step, sizeof step, MSG_DONTWAIT) == sizeof step) {
    ++asked_;
  } else if (step != kFirstKeys) {
    trace_.OnStep(plan_.steps[static_cast<size_t>(step)], "CS_ERR_TRY_AGAIN");
  }
}

void ProgramSteps::AwaitPeers(int timeout_ms) {
  pollfd polled = {link_[0], POLLIN, 0};
  for (char done = 0; asked_ > 0 && poll(&polled, 1, timeout_ms) > 0; --asked_) {
    if (read(link_[0], &done, 1) != 1) return;
  }
}

void ProgramSteps::ServePeers() {
  for (int64_t step = 0; read(link_[1], &step, sizeof step) == sizeof step;) {
    RunStepAsPeer(step);
    if (write(link_[1], "!", 1) != 1) return;
  }
}

void ProgramSteps::RunStepAsPeer(int64_t index) {
  if (index != kFirstKeys) {
    const Step& step = plan_.steps[static_cast<size_t>(index)];
    if (step.op == Op::kReload) return trace_.OnStep(step, CsErrorName(ReloadAll(step)));
    CorosyncClient& peer = peers_.try_emplace(step.peer, unconnected_).first->second;
    return trace_.OnStep(step, peer.CarryOut(step));
  }
  CorosyncClient client = unconnected_;
  const auto change = [&](Op op, const std::string& key, const auto&... value) {
    if (state_.prepares) client.AwaitDaemon();
    const std::string result = client.CarryOut(op, key, value...);
    if (result == "CS_OK" || state_.prepares) return;
    TheProgram().Note(std::string("told corosync refused to ") +
                      (op == Op::kSet ? "set " : "remove ") + "the initial key " + key + ": " +
                      result + "\n");
  };
  for (const std::string& key : plan_.removed_keys) change(Op::kDelete, key);
  for (const FirstKey& first : FirstKeys(plan_)) change(Op::kSet, first.key, first.value);
  client.Disconnect();
  state_.prepares = false;
}

cs_error_t ProgramSteps::ReloadAll(const Step& reload) {
  // A program's world has had the plan's nodes from its start, because it may be a snapshot.
  if (TheAdopted().expected) AddListedNodes(Reloaded(first_.Configuration(), reload));
  // NOLINTNEXTLINE(modernize-loop-convert): another thread may add nodes during a call
  for (size_t i = 0; i < nodes_.size(); ++i)
    nodes_[i].Configure(Reloaded(nodes_[i].Configuration(), reload));
  const cs_error_t result = CorosyncClient::Reload();
  // That request reaches only the local partition. The others would later refuse a new node.
  for (size_t i = 1; i < nodes_.size() && result == CS_OK; ++i) {
    const auto has_reached = [&](const Node& earlier) {
      return IsActive(earlier) && CanTalk(earlier.index(), nodes_[i].index());
    };
    if (!IsActive(nodes_[i]) || !IsListed(nodes_, nodes_[i].machine().id) ||
        std::any_of(nodes_.begin(), nodes_.begin() + static_cast<ptrdiff_t>(i), has_reached))
      continue;
    const OnNode there(nodes_[i].index());
    static_cast<void>(CorosyncClient::Reload());
  }
  const FirstKey own_device = {kDeviceHostKey, Value::String(kOwnDeviceHost)};
  const bool has_device = std::ranges::count(reload.keys, own_device) > 0;
  return result == CS_OK && has_device ? CorosyncClient::RegisterDevice() : result;
}

// Gives each new node of the nodelist a machine, with the files of the first node.
void ProgramSteps::AddListedNodes(const std::string& configuration) {
  for (const ListedNode& listed : NodesOf(configuration)) {
    if (FindNode(listed.id) != nullptr || TheNodes().count == kMostNodes) continue;
    const Node& node = nodes_.emplace_back(AddMachine(listed, TheNodes()));
    SetPartitions(partitions_);
    node.Install(first_.Configuration());
  }
}

}  // namespace init
}  // namespace cmapsim
