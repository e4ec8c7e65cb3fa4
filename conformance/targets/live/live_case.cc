#include "conformance/targets/live/live_case.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <new>
#include <thread>
#include <utility>

#include "conformance/targets/live/live_environment.h"
#include "conformance/targets/live/live_faults.h"
#include "sim/injection/counted/live_client.h"
#include "sim/injection/forked_children.h"
#include "sim/injection/injector.h"
#include "sim/injection/turns.h"
#include "sim/plan/client/build_library.h"
#include "sim/plan/client/client_task.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/persistent/persistent_world.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr std::string_view kKilled = "signal SIGKILL";

// The state of the running case in the client's process. The functions that the injector calls have
// no parameter for it.
LiveState* g_state = nullptr;

Nanos ClientNow() { return MonotonicNow() - g_state->begin_ns.load(std::memory_order_relaxed); }

Turns g_turns;

void SwitchTaskIfScheduled(int64_t call) {
  if (const auto turn = g_turns.Before(call)) GiveTurnToTask(turn->task, turn->random_number);
}

}  // namespace

bool RunningCase::OthersPending() const {
  if (state.service_returns_ns != 0) return true;
  if (orders != nullptr && orders->next_due_ns != 0 && !daemon.stopped()) return true;
  if (!daemon.stopped()) return at_peer || !others.empty();
  return std::ranges::any_of(others, [](const Other& other) {
    return other.step->op == Op::kService || other.due_ns > MonotonicNow();
  });
}

std::string RunningCase::EndingOfStop(int signal) const {
  return OthersPending() ? "" : "deadlock " + SignalName(signal);
}

Nanos RunningCase::TimeUntilOthers() const {
  const Nanos now_ns = MonotonicNow();
  Nanos left_ns = kNoTime;
  const auto take = [&](Nanos due_ns) {
    if (due_ns > now_ns) left_ns = std::min(left_ns, due_ns - now_ns);
  };
  for (const Other& other : others) take(other.due_ns);
  take(state.service_returns_ns);
  if (orders != nullptr) take(orders->next_due_ns);
  return left_ns;
}

LiveCase::LiveCase(LiveCaseOptions options, const CmapApi& api, RunningCase& running,
                   CaseClock& clock, LivePeer& peer)
    : options_(std::move(options)),
      api_(api),
      case_(running),
      daemon_(running.daemon),
      state_(running.state),
      clock_(clock),
      peer_(peer) {
  if (!options_.in_world) return;
  // Only AwaitMessages unblocks SIGCHLD, so a child that ends or stops interrupts no other wait.
  sigset_t of_children;
  sigemptyset(&of_children);
  sigaddset(&of_children, SIGCHLD);
  sigprocmask(SIG_BLOCK, &of_children, nullptr);
  signal(SIGCHLD, [](int) {});
}

LiveCase::~LiveCase() { KillClient(); }

ErrorOr<void> LiveCase::Run(const Plan& plan, uint32_t repeat) {
  case_.repeat = repeat;
  is_unprepared_ = false;
  if (auto possible = CheckLiveFaults(plan, !options_.in_world); !possible) return possible;
  static_cast<void>(HasLostDaemon());
  daemon_.UseKnet(UsesKnet(plan));
  if (auto started = StartDaemon(); !started) {
    // A build may lack udpu, or demand encryption, which only knet has. So a failed start without
    // knet only marks the case as unprepared.
    is_unprepared_ = !UsesKnet(plan);
    daemon_.UseKnet(true);
    return is_unprepared_
               ? Error("corosync does not start with a configuration that does not use knet: " +
                       started.error())
               : started;
  }
  if (auto prepared = PrepareKeys(plan); !prepared) return prepared;
  if (auto given = PassFaultsToShim(plan); !given) return given;
  if (auto launched = StartClient(plan); !launched) return launched;
  ErrorOr<void> watched = WatchClient();
  KillClient();
  if (case_.orders != nullptr) case_.orders->Withdraw();
  return watched;
}

bool LiveCase::HasLostDaemon() {
  if (std::exchange(daemon_ready_, false) && !daemon_.running()) CountEndedDaemon();
  return !daemon_.running();
}

// If the daemon refuses or does not answer, an earlier case may have broken it, and a new one
// replaces it. If that does no better, a case without first keys runs all the same, and the client
// finds out.
ErrorOr<void> LiveCase::PrepareKeys(const Plan& plan) {
  if (peer_.Prepare(plan)) return {};
  if (auto replaced = ReplaceDaemon(); !replaced) return replaced;
  const ErrorOr<void> prepared = peer_.Prepare(plan);
  if (prepared) return {};
  is_unprepared_ = plan.keys && !plan.keys->empty();
  if (is_unprepared_) return Error(prepared.error());
  if (auto replaced = ReplaceDaemon(); !replaced) return replaced;
  return peer_.SendPlanOnly(plan);
}

// A starting daemon polls for its own timers in a loop. If its calls took no virtual time, those
// timers would never expire.
ErrorOr<void> LiveCase::StartDaemon() {
  const ZeroCostCalls costs(false);
  const SeparateWakeups as_client(false);
  return daemon_.Start();
}

void LiveCase::ShutDownDaemon() {
  if (!daemon_.running()) return;
  if (daemon_.stopped()) clock_.DaemonContinues();
  const ZeroCostCalls costs(false);
  const SeparateWakeups as_client(false);
  if (!daemon_.ShutDown()) {
    daemon_ended_by_ = "hang";
  } else if (daemon_.ended_by() != "exit status 0") {
    daemon_ended_by_ = daemon_.ended_by();
  }
}

void LiveCase::StopDaemon(bool by_itself) {
  clock_.DaemonStops(by_itself);
  daemon_.Stop();
}

// Counts the daemon as stuck if it did not answer the peer, which has then ended.
ErrorOr<void> LiveCase::ReplaceDaemon() {
  const bool stuck = !peer_.running();
  daemon_.Kill();
  if (daemon_.ended_by() != kKilled) {
    CountEndedDaemon();
  } else {
    ++(stuck ? lost_daemons_.daemons_stuck : lost_daemons_.daemons_refusing);
  }
  if (auto started = StartDaemon(); !started) return started;
  return peer_.Start();
}

void LiveCase::CountEndedDaemon() {
  ++lost_daemons_.daemons_ended;
  if (daemon_.ended_by() == kKilled) return;
  lost_daemons_.ended_by = {};
  daemon_.ended_by().copy(lost_daemons_.ended_by.data(), lost_daemons_.ended_by.size() - 1);
}

ErrorOr<void> LiveCase::PassFaultsToShim(const Plan& plan) {
  case_.orders = nullptr;
  if (!HasServiceFaults(plan)) return {};
  if (daemon_.orders() == nullptr || !daemon_.orders()->attached) {
    return Error("cannot run the plan: " + std::string(kNoShim));
  }
  case_.orders = daemon_.orders();
  case_.orders->Give(plan);
  return {};
}

ErrorOr<void> LiveCase::CleanUp() {
  if (daemon_.stopped()) {
    clock_.DaemonContinues();
    daemon_.Continue();
    const SeparateWakeups as_client(false);
    if (auto ready = daemon_.WaitUntilReady(); !ready) return ready;
  }
  if (auto started = StartDaemon(); !started) return started;
  daemon_.RemoveLeftovers();
  auto cleaned = peer_.CleanUp();
  // If the keys cannot be put back, replace the daemon.
  if (!cleaned) cleaned = ReplaceDaemon();
  daemon_ready_ = cleaned.has_value();
  return cleaned;
}

// --- The client ----------------------------------------------------------------------------------

ErrorOr<void> LiveCase::StartClient(const Plan& plan) {
  std::array<int, 2> ends;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return SystemError("cannot start a client: socketpair");
  }
  new (&state_) LiveState;
  case_.shared.trace_size = 0;
  case_.shared.calls = 0;
  steps_ = StepsById(plan);
  case_.others.clear();
  case_.at_peer.reset();
  daemon_meant_to_run_ = true;
  daemon_ended_by_.clear();
  case_.shared.now_ns = 0;
  clock_.BeginCase(plan);
  case_.client = fork();
  if (case_.client == 0) {
    close(ends[0]);
    RunClient(ends[1], plan);
  }
  close(ends[1]);
  client_ = std::make_unique<MessageChannel>(ends[0]);
  if (case_.client > 0) return {};
  return SystemError("cannot start a client: fork");
}

void LiveCase::RunClient(int channel, const Plan& plan) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  setpgid(0, 0);
  if (options_.in_world) {
    signal(SIGCHLD, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
  }
  const rlimit no_core = {0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  // A client that allocates memory without end must fail before the machine has none left.
  constexpr rlim_t kMostMemory = rlim_t{256} << 20;
  const rlimit memory = {kMostMemory, kMostMemory};
  if (!HasAddressSanitizer()) setrlimit(RLIMIT_DATA, &memory);
  // A client that prints without end gets SIGXFSZ.
  constexpr rlim_t kMostPrinted = rlim_t{256} << 20;
  const rlimit printed = {kMostPrinted, kMostPrinted};
  setrlimit(RLIMIT_FSIZE, &printed);
  DetachForkedChildren({{&case_.shared, kTraceFileSize}, {&state_, sizeof state_}}, channel);
  // The library's output is not part of the result.
  const int output = options_.log_fd >= 0 ? options_.log_fd : open("/dev/null", O_RDWR);
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  if (peer_.fd() >= 0) close(peer_.fd());
  TraceWriter trace(&case_.shared, case_.text(), kTraceTextCapacity);
  trace.Reset();
  const MessageChannel worker(channel);
  if (case_.orders != nullptr) case_.orders->client_pid = getpid();
  const auto world = clock_.EnvironmentFor(
      plan, {steps_, state_, case_.shared, trace, worker, case_.orders, options_.service_may_lag});
  ClientTask task(api_, *world, trace);
  Injector injector(trace);
  g_state = &state_;
  AllowEndOfWaits();
  if (options_.prepare) options_.prepare();
  const auto run = [&] {
    for (uint32_t i = 0; i < case_.repeat; ++i) {
      trace.Reset();
      injector.BeginRun(plan);
      SetRealClient({.injector = &injector,
                     .now = &ClientNow,
                     .faults = !plan.faults.empty(),
                     .ends_waits = !options_.in_world,
                     .livelock = [] { HaltAsLivelocked(*g_state); },
                     .take_turns = options_.in_world ? &SwitchTaskIfScheduled : nullptr});
      g_turns.BeginRun(plan);
      task.Reset();
      task.Run(plan);
      world->JoinAllTasks();
    }
    state_.activity = LiveActivity::kDone;
  };
  // In a world, run in a new thread, whose stack and heap hold no data of earlier cases. So a
  // library that reads uninitialised memory does the same each time.
  if (options_.in_world) {
    std::thread(run).join();
  } else {
    run();
  }
  _exit(0);
}

// Kills the client's process group before its pid can be reused.
void LiveCase::EndClientGroup() const { kill(-case_.client, SIGKILL); }

void LiveCase::KillClient() {
  if (case_.client > 0) {
    EndClientGroup();
    kill(case_.client, SIGKILL);
    TEMP_FAILURE_RETRY(waitpid(case_.client, &client_status_, 0));
  }
  case_.client = -1;
  client_.reset();
}

bool LiveCase::ClientEnded() {
  if (case_.client < 0) return true;
  if (options_.in_world && !HasEnded(case_.client)) return false;
  siginfo_t ended = {};
  const auto client = static_cast<id_t>(case_.client);
  if (waitid(P_PID, client, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid == 0) {
    return false;
  }
  EndClientGroup();
  if (waitpid(case_.client, &client_status_, 0) != case_.client) return false;
  case_.client = -1;
  // Read the client's last requests.
  while (client_ && client_->WaitReadable(0)) AwaitMessages(0);
  client_.reset();
  return true;
}

// --- Watching ------------------------------------------------------------------------------------

ErrorOr<void> LiveCase::WatchClient() {
  for (;;) {
    if (auto followed = RestoreDaemonAfterFault(); !followed) return followed;
    if (auto advanced = RunDueSteps(); !advanced) return advanced;
    DetectDaemonEnd();
    // If the client finished its plan, the remaining steps of others are still carried out. If it
    // ended early, they are dropped.
    const bool ended = ClientEnded();
    if (ended && !(state_.activity == LiveActivity::kDone && case_.OthersPending())) {
      FinishTrace(EndingOfProcess());
      return {};
    }
    const auto ending = clock_.Ending();
    if (!ending) return Error(ending.error());
    if (!ending->empty()) {
      KillClient();
      FinishTrace(*ending);
      return {};
    }
    if (state_.carried_out == LiveState::kOtherStepsMax) {
      return Error("a case has more than " + std::to_string(LiveState::kOtherStepsMax) +
                   " steps that are not run by the client");
    }
    AwaitMessages(std::min(clock_.TimeUntilNextPoll(), case_.TimeUntilOthers()));
  }
}

// Notes that the daemon ended by itself. The run goes on: the client notices, and the next case
// gets a new daemon. A daemon that a fault killed does not count.
void LiveCase::DetectDaemonEnd() {
  if (!daemon_meant_to_run_ || !daemon_ended_by_.empty()) return;
  if (!clock_.DaemonMayBeLost()) return;
  if (case_.at_peer && !daemon_.stopped() && daemon_.running()) {
    if (!clock_.DaemonHoldsUpPeer()) return;
    // Kill a stuck daemon. The peer then sees that the service is gone, and the client goes on.
    daemon_.Kill();
    daemon_ended_by_ = "hang";
  }
  if (daemon_.running() || !daemon_ended_by_.empty()) return;
  if (case_.orders != nullptr && case_.orders->signal == SIGKILL) return;
  daemon_ended_by_ = daemon_.ended_by();
}

// Brings the daemon back after a fault killed or stopped it. The daemon's shim injects the fault.
ErrorOr<void> LiveCase::RestoreDaemonAfterFault() {
  if (case_.orders == nullptr) return {};
  if (const int signal = case_.orders->signal.exchange(0); signal != 0) {
    const Nanos after_ns = case_.orders->undone_after_ns;
    if (signal == SIGKILL) {
      daemon_meant_to_run_ = false;
      daemon_.Kill();
    } else {
      StopDaemon(/*by_itself=*/true);
    }
    if (after_ns >= 0) state_.service_returns_ns = MonotonicNow() + after_ns;
  }
  const Nanos returns_ns = state_.service_returns_ns;
  if (returns_ns == 0 || returns_ns > MonotonicNow()) return {};
  daemon_.Continue();
  if (auto started = StartDaemon(); !started) return started;
  daemon_meant_to_run_ = true;
  state_.service_returns_ns = 0;
  return {};
}

void LiveCase::AwaitMessages(Nanos timeout_ns) {
  std::array<pollfd, 2> sources = {{{-1, POLLIN, 0}, {-1, POLLIN, 0}}};
  if (client_) sources[0].fd = client_->fd();
  if (case_.at_peer) sources[1].fd = peer_.fd();
  // A client that has closed its socket is about to end, so wait only briefly.
  if (client_ == nullptr && case_.client > 0) timeout_ns = std::min(timeout_ns, kMillisecond);
  const timespec timeout = {timeout_ns / kSecond, timeout_ns % kSecond};
  sigset_t none;
  sigemptyset(&none);
  if (ppoll(sources.data(), sources.size(), &timeout, &none) <= 0) return;
  if (sources[0].revents == 0) return;
  std::string message;
  if (client_->Receive(message)) {
    QueueRequestedStep(message);
  } else {
    client_.reset();
  }
}

void LiveCase::QueueRequestedStep(const std::string& message) {
  int32_t id = -1;
  if (message.size() >= 1 + sizeof id) memcpy(&id, message.data() + 1, sizeof id);
  if (id < 0 || static_cast<size_t>(id) >= steps_.size()) return;
  Other other = {.step = steps_[static_cast<size_t>(id)],
                 .due_ns = MonotonicNow(),
                 .awaited = message[0] == 'N'};
  if (message[0] == 'L' && message.size() == 1 + sizeof id + sizeof(int64_t)) {
    memcpy(&other.due_ns, message.data() + 1 + sizeof id, sizeof(int64_t));
  }
  const auto later = std::ranges::upper_bound(case_.others, other.due_ns, {}, &Other::due_ns);
  case_.others.insert(later, other);
}

// --- Steps of others -----------------------------------------------------------------------------

// Carries out the steps that are due, one after the other. While the service is stopped, the peer's
// steps wait, but the service can still be continued or killed.
ErrorOr<void> LiveCase::RunDueSteps() {
  if (case_.at_peer) {
    pollfd answer = {peer_.fd(), POLLIN, 0};
    if (poll(&answer, 1, 0) > 0) {
      if (auto finished = FinishPeerStep(); !finished) return finished;
    }
  }
  const Nanos now_ns = MonotonicNow();
  for (auto next = case_.others.begin(); next != case_.others.end() && next->due_ns <= now_ns;) {
    const Other other = *next;
    if (other.step->op == Op::kSignal) {
      case_.others.erase(next);
      // SIGSTOP cannot be blocked until the next call, so the client raises it itself.
      const bool is_left_to_client = other.awaited && other.step->signal == SIGSTOP;
      if (case_.client > 0 && !is_left_to_client) kill(case_.client, other.step->signal);
      RecordFinishedStep(other, 0);
      next = case_.others.begin();
      continue;
    }
    const bool by_peer = other.step->op != Op::kService;
    if (case_.at_peer && !daemon_.stopped()) break;
    if (by_peer && daemon_.stopped()) {
      // The stopped service holds up this step, and the client need not wait for it.
      if (other.awaited && client_ && !client_->Send("K")) client_.reset();
      next->awaited = false;
      ++next;
      continue;
    }
    case_.others.erase(next);
    if (by_peer) {
      state_.in_flight = true;
      peer_.BeginStep(other.step->id);
      clock_.PeerBegins();
      case_.at_peer = other;
      return {};
    }
    if (auto acted = ActOnService(other); !acted) return acted;
    next = case_.others.begin();
  }
  return {};
}

ErrorOr<void> LiveCase::FinishPeerStep() {
  const auto done = peer_.Finish();
  const Other other = *case_.at_peer;
  case_.at_peer.reset();
  if (!done) return Error("the peer process exited during a step");
  if (done->step == other.step->id) RecordFinishedStep(other, done->result);
  return {};
}

ErrorOr<void> LiveCase::ActOnService(const Other& other) {
  state_.in_flight = true;
  ErrorOr<void> acted;
  switch (other.step->action) {
    case ServiceAction::kKill:
      daemon_meant_to_run_ = false;
      // Steps that wait for the stopped service are dropped: it dies without answering them.
      std::erase_if(case_.others, [this](const Other& kept) {
        return daemon_.stopped() && !HappensOutsideClient(kept.step->op) &&
               kept.due_ns <= MonotonicNow();
      });
      if (other.step->orderly) ShutDownDaemon();
      daemon_.Kill();
      break;
    case ServiceAction::kStop:
      StopDaemon();
      break;
    case ServiceAction::kContinue:
      daemon_.Continue();
      break;
    case ServiceAction::kStart:
      acted = StartDaemon();
      daemon_meant_to_run_ = true;
      break;
  }
  if (!acted) return acted;
  RecordFinishedStep(other, 0);
  return {};
}

void LiveCase::RecordFinishedStep(const Other& other, int32_t result) {
  const uint32_t count = state_.carried_out;
  if (count < LiveState::kOtherStepsMax) {
    state_.others[count] = {other.step->id, result,
                            case_.orders != nullptr ? case_.orders->lines_size.load() : 0};
    state_.carried_out.store(count + 1, std::memory_order_release);
  }
  state_.in_flight = case_.at_peer.has_value();
  clock_.StepIsDone();
  if (other.awaited && client_ && !client_->Send("D")) client_.reset();
}

// --- The end of the trace

std::string LiveCase::EndingOfProcess() const {
  const bool is_done = !WIFSIGNALED(client_status_) && state_.activity == LiveActivity::kDone;
  return is_done ? "finished" : EndingOfStatus(client_status_);
}

void LiveCase::FinishTrace(const std::string& ending) {
  for (uint32_t i = state_.written; i < state_.carried_out; ++i) {
    const LiveOtherStep& other = state_.others[i];
    AppendInjections(other.injections);
    AppendLine("@ " + OtherStepText(*steps_[static_cast<size_t>(other.step)], other.result));
  }
  AppendInjections(ServiceOrders::kLinesMax);
  DetectDaemonEnd();
  const std::string note =
      daemon_ended_by_.empty() ? "" : std::string(kServiceEnded) + daemon_ended_by_;
  AppendLine("= " + ending + note);
}

void LiveCase::AppendInjections(uint64_t until) {
  if (case_.orders == nullptr) return;
  case_.orders->TakeLines(state_.written_injections, until,
                          [this](std::string_view line) { AppendLine(std::string(line)); });
}

void LiveCase::AppendLine(const std::string& rest) {
  const std::string line = std::to_string(MonotonicNow() - state_.begin_ns) + " " + rest + "\n";
  const uint64_t size = case_.shared.trace_size;
  if (size + line.size() > kTraceTextCapacity) return;
  memcpy(case_.text() + size, line.data(), line.size());
  case_.shared.trace_size = size + line.size();
}

}  // namespace targets
}  // namespace cmapsim
