#include "sim/init/program/corosync_leader.h"

#include <poll.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <sstream>
#include <thread>
#include <utility>

#include "sim/corosync/configuration_file.h"
#include "sim/init/program/corosync_service.h"
#include "sim/init/program/program_processes.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"
#include "sim/trace/trace.h"

namespace cmapsim {
inline namespace init {
namespace {

bool IsOfPeer(const Step& step) {
  return step.op != Op::kService && step.op != Op::kSignal && step.op != Op::kInput &&
         step.op != Op::kSync && step.op != Op::kMember;
}

const std::vector<FirstKey>& FirstKeys(const Plan& plan) {
  return plan.keys ? *plan.keys : plan.added_keys;
}

void EditConfiguration(int node, const Step& reload) {
  constexpr char kPath[] = "/etc/corosync/corosync.conf";
  const int before = std::exchange(RunningThread().node, node);
  std::ostringstream text;
  text << std::ifstream(kPath).rdbuf();
  ConfigurationFile file(text.str());
  for (const std::string& key : reload.deleted) file.Delete(key);
  for (const FirstKey& one : reload.keys) file.Set(one.key, SettingOf(one.value).value_or(""));
  std::ofstream(kPath) << file.Text();
  RunningThread().node = before;
}

}  // namespace

CorosyncLeader::CorosyncLeader(WorldMemory& world, const Plan& plan, std::vector<pid_t> daemons,
                               const CorosyncClient& client, int input)
    : world_(world),
      state_(CorosyncStateOf(world)),
      plan_(plan),
      daemons_(std::move(daemons)),
      unconnected_(client),
      trace_(plan, input) {}

void CorosyncLeader::Begin() {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : {SIGCHLD, SIGTERM}) sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  signals_ = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
  if (TheAdopted().expected) ListenToGuest();
  TakeAsPeer(kFirstKeys);
  // A step without a delay is over when the program starts, unless it needs the program.
  std::vector<size_t> later;
  for (size_t i = 0; i < plan_.steps.size(); ++i) {
    const Step& step = plan_.steps[i];
    if (step.after_ns.value_or(0) > 0 || step.op == Op::kSignal) {
      later.push_back(i);
      continue;
    }
    Take(static_cast<int64_t>(i));
    AwaitPeers(1);
  }
  world_.init.program_start = world_.clock.now;
  for (const size_t i : later) {
    const Nanos after_ns = std::max(plan_.steps[i].after_ns.value_or(0), kMicrosecond);
    scheduler_.At(world_.init.program_start + after_ns, kStep, static_cast<int64_t>(i));
    if (plan_.steps[i].op != Op::kSignal) continue;
    state_.last_signal = std::max(state_.last_signal, world_.init.program_start + after_ns);
  }
}

void CorosyncLeader::Run() {
  for (;;) {
    while (const auto due = scheduler_.PopDue(world_.clock.now)) {
      if (world_.end.closing != WorldEnd::kNone) continue;
      if (due->kind == kStep) Take(due->a);
      if (due->kind == kStart) Act(ServiceAction::kStart, 0);
      if (due->kind == kContinue) Act(ServiceAction::kContinue, 0);
    }
    const auto next_ns = scheduler_.NextTime();
    const Nanos wait_ns = next_ns ? std::max<Nanos>(*next_ns - world_.clock.now, 0) : 0;
    const timespec wait = {.tv_sec = wait_ns / kSecond, .tv_nsec = wait_ns % kSecond};
    std::array<pollfd, 3> polled = {
        {{signals_, POLLIN, 0}, {link_[0], POLLIN, 0}, {orders_, POLLIN, 0}}};
    ppoll(polled.data(), polled.size(), next_ns ? &wait : nullptr, nullptr);
    if (polled[1].revents != 0) AwaitPeers(0);
    bool ends = false;
    for (signalfd_siginfo signal = {}; read(signals_, &signal, sizeof signal) == sizeof signal;) {
      ends = ends || signal.ssi_signo == SIGTERM;
    }
    LookAtDaemons();
    if (ends) return StoreKeysOfDaemon();
    if (polled[2].revents != 0) TakeOrder();
  }
}

void CorosyncLeader::Take(int64_t index) {
  const Step& step = plan_.steps[static_cast<size_t>(index)];
  if (IsOfPeer(step)) return AskPeers(index);
  AwaitPeers(1);  // steps keep their order, but a daemon that is stopped does not answer
  trace_.OnStep(step, "CS_OK");
  if (step.op == Op::kService || step.op == Op::kSignal) TraceProcesses();
  if (step.op == Op::kService) return Act(step.action, 0);
  if (step.op == Op::kSignal) {
    if (const pid_t receiver = Receiver(); receiver != 0) kill(receiver, step.signal);
    return;
  }
  if (step.op == Op::kSync) {
    if (world_.clock.now >= state_.sync_end) state_.sync_begin = world_.clock.now;
    state_.sync_end = std::max(state_.sync_end, world_.clock.now + step.duration_ns);
    return;
  }
  if (step.op != Op::kMember) return trace_.Reach(step);
  for (size_t node = 0; node < daemons_.size(); ++node) {
    if (world_.nodes.all[node].id != step.node) continue;
    Act(step.joined ? ServiceAction::kStart : ServiceAction::kKill, node);
  }
}

void CorosyncLeader::Act(ServiceAction action, size_t node) {
  pid_t& daemon = daemons_[node];
  if ((daemon < 0) != (action == ServiceAction::kStart)) return;
  switch (action) {
    case ServiceAction::kStart:
      daemon = StartDaemon(world_, static_cast<int>(node));
      if (node != 0) return;
      Tell("starts");
      state_.prepares = !FirstKeys(plan_).empty();
      if (state_.prepares) AskPeers(kFirstKeys);
      return;
    case ServiceAction::kKill:
      kill(daemon, SIGKILL);
      waitpid(daemon, nullptr, 0);
      daemon = -1;
      if (node == 0) Tell("dies");
      return;
    case ServiceAction::kStop:
    case ServiceAction::kContinue:
      kill(daemon, action == ServiceAction::kStop ? SIGSTOP : SIGCONT);
      if (action == ServiceAction::kContinue) Tell("continues");
  }
}

void CorosyncLeader::Tell(std::string_view word) {
  if (TraceWriter* const line = trace_.OfCorosync(word)) line->End();
}

void CorosyncLeader::LookAtDaemons() {
  int status = 0;
  for (pid_t pid = 0; (pid = waitpid(-1, &status, WNOHANG | WUNTRACED)) > 0;) {
    const auto daemon = std::find(daemons_.begin(), daemons_.end(), pid);
    if (daemon == daemons_.end()) continue;
    const bool by_fault = daemon == daemons_.begin() && std::exchange(state_.raised, false);
    const bool stops = WIFSTOPPED(status);
    if (!stops) *daemon = -1;
    if (daemon == daemons_.begin()) Tell(stops ? "stops" : "dies");
    if (by_fault) {
      server::LastingState& lasting = state_.lasting;
      const Nanos after_ns = stops ? lasting.continue_after_ns : lasting.restart_after_ns;
      if (after_ns > 0) scheduler_.At(world_.clock.now + after_ns, stops ? kContinue : kStart);
    } else if (!stops) {
      NoteEnd(static_cast<size_t>(daemon - daemons_.begin()), status);
    }
  }
}

// The program may have asked for the end, or sent the signal. It cannot ask for a crash.
void CorosyncLeader::NoteEnd(size_t node, int status) {
  const bool crashed = WIFSIGNALED(status) ? WTERMSIG(status) != SIGKILL : WEXITSTATUS(status) != 0;
  TellEnd(world_, static_cast<int>(node), status, crashed);
  if (!crashed) return;
  const std::string how = WIFSIGNALED(status) ? SignalName(WTERMSIG(status))
                                              : "status " + std::to_string(WEXITSTATUS(status));
  world_.program.Note("corosync-failed " + how + "\n");
}

void CorosyncLeader::StoreKeysOfDaemon() {
  if (daemons_.front() < 0) return;
  constexpr unsigned kPatienceSeconds = 5;
  alarm(kPatienceSeconds);  // ends this process
  state_.wants_keys = true;
  kill(daemons_.front(), SIGCONT);
  Step any;
  any.op = Op::kGet;
  any.key = "totem.version";
  static_cast<void>(CorosyncClient(unconnected_).CarryOut(any));
}

void CorosyncLeader::AskPeers(int64_t step) {
  if (link_[0] < 0) {
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link_.data()) != 0) return;
    std::thread([this] { ServePeers(); }).detach();
  }
  // Without room the daemon has been stopped for hundreds of steps.
  AwaitPeers(1);
  if (send(link_[0], &step, sizeof step, MSG_DONTWAIT) == sizeof step) {
    ++asked_;
  } else if (step != kFirstKeys) {
    trace_.OnStep(plan_.steps[static_cast<size_t>(step)], "CS_ERR_TRY_AGAIN");
  }
}

void CorosyncLeader::AwaitPeers(int timeout_ms) {
  pollfd polled = {link_[0], POLLIN, 0};
  for (char done = 0; asked_ > 0 && poll(&polled, 1, timeout_ms) > 0; --asked_) {
    if (read(link_[0], &done, 1) != 1) return;
  }
}

void CorosyncLeader::ServePeers() {
  for (int64_t step = 0; read(link_[1], &step, sizeof step) == sizeof step;) {
    TakeAsPeer(step);
    if (write(link_[1], "!", 1) != 1) return;
  }
}

void CorosyncLeader::TakeAsPeer(int64_t index) {
  if (index != kFirstKeys) {
    const Step& step = plan_.steps[static_cast<size_t>(index)];
    if (step.op == Op::kReload) {
      for (int node = 0; node < world_.nodes.count; ++node) EditConfiguration(node, step);
      return trace_.OnStep(step, CsErrorName(CorosyncClient::Reload()));
    }
    CorosyncClient& peer = peers_.try_emplace(step.peer, unconnected_).first->second;
    return trace_.OnStep(step, peer.CarryOut(step));
  }
  CorosyncClient client = unconnected_;
  for (const FirstKey& first : FirstKeys(plan_)) {
    if (state_.prepares) client.AwaitDaemon();
    Step step;
    step.op = Op::kSet;
    step.key = first.key;
    step.value = first.value;
    const std::string result = client.CarryOut(step);
    if (result == "CS_OK" || state_.prepares) continue;
    world_.program.Note("told corosync refuses the first key " + first.key + ": " + result + "\n");
  }
  client.Disconnect();
  state_.prepares = false;
}

}  // namespace init
}  // namespace cmapsim
