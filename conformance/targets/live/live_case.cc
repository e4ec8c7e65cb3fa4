#include "conformance/targets/live/live_case.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <new>
#include <thread>
#include <utility>

#include "conformance/targets/live/client_watch.h"
#include "conformance/targets/live/live_environment.h"
#include "conformance/targets/live/live_faults.h"
#include "sim/client/client_task.h"
#include "sim/client/trace_writer.h"
#include "sim/host/machine/caller.h"
#include "sim/host/machine/forked_children.h"
#include "sim/host/machine/injector.h"
#include "sim/host/machine/turns.h"
#include "sim/sandbox/processes.h"
#include "sim/trace/trace.h"
#include "sim/world/lasting/lasting_world.h"

namespace cmapsim::inline targets {
namespace {

// The state of the running case in the client's process. The functions that the injector calls have
// no parameter for it.
LiveState* g_state = nullptr;

Nanos ClientNow() { return MonotonicNow() - g_state->begin_ns.load(std::memory_order_relaxed); }

Turns g_turns;

void TakeTurns(int64_t call) {
  if (const auto turn = g_turns.Before(call)) GiveTurnToTask(turn->task, turn->draw);
}

// Statistics count all that a daemon has done since it began.
bool ReadsStatistics(const Plan& plan) {
  return std::ranges::any_of(StepsById(plan), [](const Step* step) {
    return step->op == Op::kInitializeMap && step->mode == kStatsMap;
  });
}

}  // namespace

LiveCase::LiveCase(LiveCaseOptions options, const CmapApi& api, Daemon& daemon, LivePeer& peer,
                   void* trace)
    : options_(std::move(options)),
      api_(api),
      daemon_(daemon),
      peer_(peer),
      shared_(static_cast<SharedState*>(trace)),
      text_(static_cast<char*>(trace) + kTraceTextOffset) {
  void* memory =
      mmap(nullptr, sizeof(LiveState), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory != MAP_FAILED) state_ = new (memory) LiveState;
  if (!options_.in_world) return;
  // A child that ends or stops ends the wait in Listen, and no other one.
  sigset_t of_children;
  sigemptyset(&of_children);
  sigaddset(&of_children, SIGCHLD);
  sigprocmask(SIG_BLOCK, &of_children, nullptr);
  signal(SIGCHLD, [](int) {});
}

LiveCase::~LiveCase() {
  KillClient();
  if (state_ != nullptr) munmap(state_, sizeof *state_);
}

ErrorOr<void> LiveCase::Run(const Plan& plan, uint32_t repeat) {
  repeat_ = repeat;
  if (state_ == nullptr) return Error("no memory to watch a client with");
  if (auto possible = CheckLiveFaults(plan, !options_.in_world); !possible) return possible;
  if (std::exchange(daemon_ready_, false) && !daemon_.running()) ++upkeep_.daemons_ended;
  if (options_.in_world && ReadsStatistics(plan)) {
    if (auto begun = BeginWithNewDaemon(plan); !begun) return begun;
  }
  if (auto started = StartDaemon(); !started) return started;
  if (auto prepared = Prepare(plan); !prepared) return prepared;
  if (auto given = GiveOrders(plan); !given) return given;
  if (auto launched = Launch(plan); !launched) return launched;
  ErrorOr<void> watched = Watch();
  KillClient();
  if (orders_ != nullptr) orders_->Withdraw();
  return watched;
}

// If the daemon does not answer, an earlier case left it stuck, and a new one replaces it. If the
// new one does not answer either, the case runs all the same, and the client finds out.
ErrorOr<void> LiveCase::Prepare(const Plan& plan) {
  ErrorOr<void> prepared = peer_.Prepare(plan, daemon_.proc_id());
  if (prepared || peer_.running()) return prepared;
  if (auto replaced = ReplaceDaemon(); !replaced) return replaced;
  prepared = peer_.Prepare(plan, daemon_.proc_id());
  if (prepared || peer_.running() || (plan.keys && !plan.keys->empty())) return prepared;
  if (auto replaced = ReplaceDaemon(); !replaced) return replaced;
  return peer_.Learn(plan, daemon_.proc_id());
}

ErrorOr<void> LiveCase::BeginWithNewDaemon(const Plan& plan) {
  peer_.End();
  daemon_.Kill();
  daemon_.RemoveLeftovers();
  ReuseNumbers();
  BeginAnew(plan.seed);
  if (auto started = StartDaemon(); !started) return started;
  return peer_.Start();
}

// A daemon that starts waits busily for its own timers, so its work must take time.
ErrorOr<void> LiveCase::StartDaemon() {
  const FreeWork costs(false);
  const Aside as_client(false);
  return daemon_.Start();
}

void LiveCase::StopDaemon() {
  if (!daemon_.stopped()) stopped_at_ns_ = MonotonicNow();
  daemon_.Stop();
}

// Counts the daemon as stuck if it did not answer the peer, which has then ended.
ErrorOr<void> LiveCase::ReplaceDaemon() {
  const bool stuck = !peer_.running();
  daemon_.Kill();
  const bool ended = daemon_.ended_by() != "signal SIGKILL";
  if (ended || stuck) ++(ended ? upkeep_.daemons_ended : upkeep_.daemons_stuck);
  if (auto started = StartDaemon(); !started) return started;
  return peer_.Start();
}

ErrorOr<void> LiveCase::GiveOrders(const Plan& plan) {
  orders_ = nullptr;
  if (!HasServiceFaults(plan)) return {};
  if (daemon_.orders() == nullptr || !daemon_.orders()->attached) {
    return Error("the plan has faults of the service; " + std::string(kNoShim));
  }
  orders_ = daemon_.orders();
  orders_->Give(plan);
  return {};
}

ErrorOr<void> LiveCase::CleanUp() {
  if (daemon_.stopped()) {
    // Otherwise it would form its cluster anew during the next case.
    if (options_.in_world) HideTime(MonotonicNow() - stopped_at_ns_, daemon_.proc_id());
    daemon_.Continue();
    const Aside as_client(false);
    if (auto ready = daemon_.WaitUntilReady(); !ready) return ready;
  }
  if (auto started = StartDaemon(); !started) return started;
  daemon_.RemoveLeftovers();
  auto cleaned = peer_.CleanUp(daemon_.proc_id());
  // If the keys cannot be put back, replace the daemon.
  if (!cleaned) cleaned = ReplaceDaemon();
  daemon_ready_ = cleaned.has_value();
  return cleaned;
}

// --- The client ----------------------------------------------------------------------------------

ErrorOr<void> LiveCase::Launch(const Plan& plan) {
  std::array<int, 2> ends;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return SystemError("cannot start a client: socketpair");
  }
  new (state_) LiveState;
  shared_->trace_size = 0;
  shared_->calls = 0;
  steps_ = StepsById(plan);
  others_.clear();
  at_peer_.reset();
  daemon_meant_to_run_ = true;
  daemon_ended_by_.clear();
  if (options_.in_world) BeginAnew(plan.seed);
  started_ns_ = quiet_since_ns_ = pending_at_ns_ = MonotonicNow();
  shared_->now_ns = rounds_ = 0;
  state_->begin_ns = started_ns_;
  seen_trace_size_ = 0;
  seen_wakeups_ = 0;
  looks_asleep_ = looks_quiet_ = 0;
  cpu_at_last_line_ns_ = 0;
  daemon_cpu_at_last_line_ns_ = options_.in_world ? 0 : DaemonCpuTime();
  daemon_at_last_line_ = daemon_.proc_id();
  client_pid_ = fork();
  if (client_pid_ == 0) {
    close(ends[0]);
    RunClient(ends[1], plan);
  }
  close(ends[1]);
  client_ = std::make_unique<MessageChannel>(ends[0]);
  if (client_pid_ > 0) return {};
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
#if !defined(__SANITIZE_ADDRESS__)
  // A client that allocates memory without end must fail before the machine has none left. There is
  // no limit with a sanitizer, because its shadow memory is larger.
  constexpr rlim_t kMostMemory = rlim_t{256} << 20;
  const rlimit memory = {kMostMemory, kMostMemory};
  setrlimit(RLIMIT_DATA, &memory);
#endif
  // A client that prints without end gets SIGXFSZ.
  constexpr rlim_t kMostPrinted = rlim_t{256} << 20;
  const rlimit printed = {kMostPrinted, kMostPrinted};
  setrlimit(RLIMIT_FSIZE, &printed);
  DetachForkedChildren({{shared_, kTraceFileSize}, {state_, sizeof *state_}}, channel);
  // The library's output is not part of the result.
  const int output = options_.log_fd >= 0 ? options_.log_fd : open("/dev/null", O_RDWR);
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  if (peer_.fd() >= 0) close(peer_.fd());
  if (!options_.in_world) state_->proc_id = OwnProcId();
  TraceWriter trace(shared_, text_, kTraceTextCapacity);
  trace.Reset();
  const MessageChannel worker(channel);
  LiveEnvironment world(steps_, *state_, *shared_, trace, worker);
  if (options_.in_world) world.BeInWorld();
  if (!options_.in_world && !plan.faults.empty()) world.AwaitService(daemon_.proc_id());
  if (orders_ != nullptr) {
    orders_->client_pid = getpid();
    world.ReadStrikesFrom(orders_);
  }
  ClientTask task(api_, world, trace);
  Injector injector(trace);
  g_state = state_;
  AllowEndOfWaits();
  if (options_.prepare) options_.prepare();
  const auto run = [&] {
    for (uint32_t i = 0; i < repeat_; ++i) {
      trace.Reset();
      injector.Begin(plan);
      SetRealClient({.injector = &injector,
                     .now = &ClientNow,
                     .faults = !plan.faults.empty(),
                     .ends_waits = !options_.in_world,
                     .livelock = [] { StopCalling(*g_state); },
                     .take_turns = options_.in_world ? &TakeTurns : nullptr});
      g_turns.Begin(plan);
      task.Reset();
      task.Run(plan);
      world.JoinAllTasks();
    }
    state_->activity = LiveActivity::kDone;
  };
  // A new thread has a stack and a heap without what earlier cases left there. So a library that
  // reads uninitialised memory does the same each time.
  if (options_.in_world) {
    std::thread(run).join();
  } else {
    run();
  }
  _exit(0);
}

// Kills the client's process group before its pid can be reused.
void LiveCase::EndClientGroup() const { kill(-client_pid_, SIGKILL); }

void LiveCase::KillClient() {
  if (client_pid_ > 0) {
    EndClientGroup();
    kill(client_pid_, SIGKILL);
    while (waitpid(client_pid_, &client_status_, 0) < 0 && errno == EINTR) {
    }
  }
  client_pid_ = -1;
  client_.reset();
}

bool LiveCase::ClientEnded() {
  if (client_pid_ < 0) return true;
  if (options_.in_world && !HasEnded(client_pid_)) return false;
  siginfo_t ended = {};
  const auto client = static_cast<id_t>(client_pid_);
  if (waitid(P_PID, client, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid == 0) {
    return false;
  }
  EndClientGroup();
  if (waitpid(client_pid_, &client_status_, 0) != client_pid_) return false;
  client_pid_ = -1;
  // Read the client's last requests.
  while (client_ && client_->WaitReadable(0)) Listen(0);
  client_.reset();
  return true;
}

// --- Watching ------------------------------------------------------------------------------------

ErrorOr<void> LiveCase::Watch() {
  for (;;) {
    if (auto followed = FollowFaults(); !followed) return followed;
    if (auto advanced = Advance(); !advanced) return advanced;
    NoteDaemonEnd();
    // If the client finished its plan, the remaining steps of others are still carried out. If it
    // ended early, they are dropped.
    const bool ended = ClientEnded();
    if (ended && !(state_->activity == LiveActivity::kDone && OthersPending())) {
      Finish(EndingOfProcess());
      return {};
    }
    const std::string ending = options_.in_world ? EndingInWorld() : ended ? "" : EndingOfQuiet();
    if (!ending.empty()) {
      KillClient();
      Finish(ending);
      return {};
    }
    if (state_->carried_out == LiveState::kOtherStepsMax) {
      return Error("more than " + std::to_string(LiveState::kOtherStepsMax) +
                   " steps of others in one case");
    }
    const Nanos taken_ns = MonotonicNow() - started_ns_;
    if (!options_.in_world && taken_ns > ToNanos(options_.given_up) * repeat_) {
      return GiveUp(taken_ns);
    }
    Listen(TimeUntilNextLook());
  }
}

// Notes that the daemon ended by itself. The run goes on: the client notices, and the next case
// gets a new daemon. A daemon that a fault killed does not count.
void LiveCase::NoteDaemonEnd() {
  if (!daemon_meant_to_run_ || !daemon_ended_by_.empty()) return;
  if (options_.in_world && TimeUntilRoundEnds() > 0 && !HasEnded(daemon_.proc_id())) return;
  if (at_peer_ && !daemon_.stopped() && daemon_.running()) {
    // Kill a stuck daemon. The peer then sees that the service is gone, and the client goes on.
    const bool delays = orders_ != nullptr && orders_->next_due_ns != 0;
    if (options_.in_world ? delays || TimeUntilRoundEnds() > 0
                          : !stuck_.IsStuck(daemon_.proc_id())) {
      return;
    }
    daemon_.Kill();
    daemon_ended_by_ = "hang";
  }
  if (daemon_.running() || !daemon_ended_by_.empty()) return;
  if (orders_ != nullptr && orders_->signal == SIGKILL) return;
  daemon_ended_by_ = daemon_.ended_by();
}

// Brings the daemon back after a fault killed or stopped it. The daemon's shim strikes the fault.
ErrorOr<void> LiveCase::FollowFaults() {
  if (orders_ == nullptr) return {};
  if (const int signal = orders_->signal.exchange(0); signal != 0) {
    const Nanos after_ns = orders_->undone_after_ns;
    if (signal == SIGKILL) {
      daemon_meant_to_run_ = false;
      daemon_.Kill();
    } else {
      // The daemon stops itself. If a signal came before that, it would stop again when it goes on.
      constexpr int kMostLooks = 1000;
      for (int look = 0; !options_.in_world && look < kMostLooks; ++look) {
        if (ReadProcess(daemon_.proc_id()).state == 'T') break;
        poll(nullptr, 0, 1);
      }
      StopDaemon();
    }
    if (after_ns >= 0) state_->service_returns_ns = MonotonicNow() + after_ns;
  }
  const Nanos returns_ns = state_->service_returns_ns;
  if (returns_ns == 0 || returns_ns > MonotonicNow()) return {};
  daemon_.Continue();
  if (auto started = StartDaemon(); !started) return started;
  daemon_meant_to_run_ = true;
  state_->service_returns_ns = 0;
  return {};
}

// A client that neither sleeps nor computes gets no processor, so its case cannot be judged.
ErrorOr<void> LiveCase::GiveUp(Nanos taken_ns) {
  const std::string operation(OperationUnderWay(Trace()));
  const Nanos cpu_ns = ProcessCpuTime(client_pid_);
  KillClient();
  return Error("this machine is too slow: after " + FormatDuration(taken_ns) +
               " a case is still in " + operation +
               ", its client having computed for no more than " + FormatDuration(cpu_ns) +
               "; run fewer things beside it");
}

void LiveCase::Listen(Nanos timeout_ns) {
  std::array<pollfd, 2> sources = {{{-1, POLLIN, 0}, {-1, POLLIN, 0}}};
  if (client_) sources[0].fd = client_->fd();
  if (at_peer_) sources[1].fd = peer_.fd();
  // A client that has closed its socket is about to end.
  if (client_ == nullptr && client_pid_ > 0) timeout_ns = std::min(timeout_ns, kMillisecond);
  const timespec timeout = {timeout_ns / kSecond, timeout_ns % kSecond};
  sigset_t none;
  sigemptyset(&none);
  if (ppoll(sources.data(), sources.size(), &timeout, &none) <= 0) return;
  if (sources[0].revents == 0) return;
  std::string message;
  if (client_->Receive(message)) {
    Hear(message);
  } else {
    client_.reset();
  }
}

void LiveCase::Hear(const std::string& message) {
  Other other;
  int32_t id = -1;
  if (message.size() >= 1 + sizeof id) memcpy(&id, message.data() + 1, sizeof id);
  if (id < 0 || static_cast<size_t>(id) >= steps_.size()) return;
  other.step = steps_[static_cast<size_t>(id)];
  other.due_ns = MonotonicNow();
  other.awaited = message[0] == 'N';
  if (message[0] == 'L' && message.size() == 1 + sizeof id + sizeof(int64_t)) {
    memcpy(&other.due_ns, message.data() + 1 + sizeof id, sizeof(int64_t));
  }
  const auto later =
      std::upper_bound(others_.begin(), others_.end(), other.due_ns,
                       [](Nanos due_ns, const Other& waiting) { return due_ns < waiting.due_ns; });
  others_.insert(later, other);
}

// --- Steps of others -----------------------------------------------------------------------------

// Carries out the steps that are due, one after the other. While the service is stopped, the peer's
// steps wait, but the service can still be continued or killed.
ErrorOr<void> LiveCase::Advance() {
  if (at_peer_) {
    pollfd answer = {peer_.fd(), POLLIN, 0};
    if (poll(&answer, 1, 0) > 0) {
      if (auto finished = FinishPeerStep(); !finished) return finished;
    }
  }
  const Nanos now_ns = MonotonicNow();
  for (auto next = others_.begin(); next != others_.end() && next->due_ns <= now_ns;) {
    const Other other = *next;
    const bool by_peer = other.step->op != Op::kService;
    if (at_peer_ && !daemon_.stopped()) break;
    if (by_peer && daemon_.stopped()) {
      // The stopped service holds up this step, and the client need not wait for it.
      if (other.awaited && client_ && !client_->Send("K")) client_.reset();
      next->awaited = false;
      ++next;
      continue;
    }
    others_.erase(next);
    if (by_peer) {
      state_->in_flight = true;
      peer_.Begin(other.step->id);
      stuck_ = {};
      quiet_since_ns_ = MonotonicNow();
      at_peer_ = other;
      return {};
    }
    if (auto acted = ActOnService(other); !acted) return acted;
    next = others_.begin();
  }
  return {};
}

ErrorOr<void> LiveCase::FinishPeerStep() {
  const auto done = peer_.Finish();
  if (!done) {
    at_peer_.reset();
    return Error("the peer process ended while it carried out a step");
  }
  const Other other = *at_peer_;
  at_peer_.reset();
  if (done->step == other.step->id) Publish(other, done->result);
  return {};
}

ErrorOr<void> LiveCase::ActOnService(const Other& other) {
  state_->in_flight = true;
  ErrorOr<void> acted;
  switch (other.step->action) {
    case ServiceAction::kKill:
      daemon_meant_to_run_ = false;
      // Steps that wait for the stopped service are dropped: it dies without answering them.
      std::erase_if(others_, [this](const Other& kept) {
        return daemon_.stopped() && kept.step->op != Op::kService && kept.due_ns <= MonotonicNow();
      });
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
  Publish(other, 0);
  return {};
}

void LiveCase::Publish(const Other& other, int32_t result) {
  const uint32_t count = state_->carried_out;
  if (count < LiveState::kOtherStepsMax) {
    state_->others[count] = {other.step->id, result,
                             orders_ != nullptr ? orders_->lines_size.load() : 0};
    state_->carried_out.store(count + 1, std::memory_order_release);
  }
  state_->in_flight = false;
  looks_quiet_ = rounds_ = 0;
  quiet_since_ns_ = pending_at_ns_ = MonotonicNow();
  if (other.awaited && client_ && !client_->Send("D")) client_.reset();
}

// Tells whether a step of the peer or of the service is still to come.
bool LiveCase::OthersPending() const {
  if (state_->service_returns_ns != 0) return true;
  if (orders_ != nullptr && orders_->next_due_ns != 0 && !daemon_.stopped()) return true;
  if (!daemon_.stopped()) return at_peer_ || !others_.empty();
  return std::any_of(others_.begin(), others_.end(), [](const Other& other) {
    return other.step->op == Op::kService || other.due_ns > MonotonicNow();
  });
}

// Until the next step of others, or what a fault has put off. kNoTime: nothing is to come.
Nanos LiveCase::TimeUntilOthers() const {
  const Nanos now_ns = MonotonicNow();
  Nanos left_ns = kNoTime;
  const auto take = [&](Nanos due_ns) {
    if (due_ns > now_ns) left_ns = std::min(left_ns, due_ns - now_ns);
  };
  for (const Other& other : others_) take(other.due_ns);
  take(state_->service_returns_ns);
  if (orders_ != nullptr) take(orders_->next_due_ns);
  return left_ns;
}

Nanos LiveCase::TimeUntilNextLook() const {
  Nanos tick_ns = (looks_asleep_ <= kQuickLooks ? kQuickTickMs : kTickMs) * kMillisecond;
  if (options_.in_world) {
    tick_ns = std::max<Nanos>(TimeUntilRoundEnds(), 1);
    // The shim sends what is due within a millisecond, and does not tell.
    const Nanos due_ns = orders_ != nullptr && !daemon_.stopped() ? orders_->next_due_ns.load() : 0;
    if (due_ns != 0 && due_ns <= MonotonicNow()) tick_ns = std::min(tick_ns, kMillisecond);
  }
  return std::min(tick_ns, TimeUntilOthers());
}

// --- The end of the trace

void LiveCase::Finish(const std::string& ending) {
  for (uint32_t i = state_->written; i < state_->carried_out; ++i) {
    const LiveOtherStep& other = state_->others[i];
    AppendStrikes(other.strikes);
    AppendLine("@" + OtherStepText(*steps_[static_cast<size_t>(other.step)], other.result));
  }
  AppendStrikes(ServiceOrders::kLinesMax);
  NoteDaemonEnd();
  const std::string note =
      daemon_ended_by_.empty() ? "" : std::string(kServiceEnded) + daemon_ended_by_;
  AppendLine("= " + ending + note);
}

void LiveCase::AppendStrikes(uint64_t until) {
  if (orders_ == nullptr) return;
  orders_->TakeLines(state_->written_strikes, until,
                     [this](std::string_view line) { AppendLine(std::string(line)); });
}

void LiveCase::AppendLine(const std::string& rest) {
  const std::string line = std::to_string(MonotonicNow() - state_->begin_ns) + " " + rest + "\n";
  const uint64_t size = shared_->trace_size;
  if (size + line.size() > kTraceTextCapacity) return;
  memcpy(text_ + size, line.data(), line.size());
  shared_->trace_size = size + line.size();
}

}  // namespace cmapsim::targets
