// What cmapsim-cc has built. Each input is a fresh process (fresh_process.h), which may be cut off.
#include <stdio_ext.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <memory>
#include <utility>

#include "sim/host/idle/process_calls.h"
#include "sim/plan/host_calls.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/findings/child_waits.h"
#include "testing/fuzz/findings/deadlocks.h"
#include "testing/fuzz/findings/exits.h"
#include "testing/fuzz/findings/finding_text.h"
#include "testing/fuzz/findings/leak_probe.h"
#include "testing/fuzz/findings/listening.h"
#include "testing/fuzz/learning/compared_sizes.h"
#include "testing/fuzz/learning/learning.h"
#include "testing/fuzz/process/allocations.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/program_heap.h"
#include "testing/fuzz/process/users.h"
#include "testing/fuzz/runner/client.h"
#include "testing/fuzz/search/forks.h"
#include "testing/fuzz/services/cluster_events.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/target/settling.h"

// NOLINTBEGIN(bugprone-reserved-identifier): glibc exports its list of all FILEs
extern "C" FILE* _IO_list_all;
extern "C" void _IO_un_link(FILE* stream);
// NOLINTEND(bugprone-reserved-identifier)

namespace cmapsim {
inline namespace fuzz {
namespace {

// Whether the program handles no further signal that could end the marked waits.
constinit bool g_has_tried_all_handlers = false;

void CheckDeadlock(RunningInput& input) {
  const std::string waits = FindDeadlock(input.host());
  if (!waits.empty()) input.Fail(EndingText(EndingKind::kDeadlock, waits), Stacks::kOfAllThreads);
}

// A handler that exits has ended no wait.
void CheckDeadlockAtExit() {
  if (!std::exchange(g_has_tried_all_handlers, false)) return;
  RestoreInterruptedWait(*g_host);
  if (AreAllStillWaiting(*g_host)) CheckDeadlock(*RunningInput::Current());
}

void SendSignal(RunningInput& input, int signal) {
  Step& step = input.AddLaterStep(Op::kSignal);
  step.signal = signal;
  input.host().CarryOut(step);
}

// Returns 0 if the program handles no signal but those of `sent`. The usual ones come first,
// because the handler of another one may abort.
int NextHandledSignal(const Signals& signals, uint64_t sent) {
  const auto is_next = [&](int signal) {
    const auto handler = signals.action(signal).sa_handler;
    return handler != SIG_DFL && handler != SIG_IGN && handler != &Settling::HandleFaultSignal &&
           !IsSignalOfDefect(signal) && (sent & SignalBit(signal)) == 0;
  };
  for (const int signal : {SIGHUP, SIGUSR1, SIGUSR2, SIGTERM, SIGINT}) {
    if (is_next(signal)) return signal;
  }
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    if (is_next(signal)) return signal;
  }
  return 0;
}

// The signals that need not be tried after this one: they have its handler, or cannot come.
uint64_t SignalsImpliedBy(VirtualHost& host, int signal) {
  uint64_t mask = SignalBit(SIGPIPE) | (host.processes().HasLivingFork() ? 0 : SignalBit(SIGCHLD));
  for (int other = 1; other <= kSignalMax; ++other) {
    if (host.signals().action(other).sa_handler == host.signals().action(signal).sa_handler)
      mask |= SignalBit(other);
  }
  return mask;
}

// If all threads wait, each handled signal is sent once, until one ends a wait. Calls `then`
// unless there is a deadlock.
void SendHandledSignals(RunningInput& input, void (*then)(RunningInput&), uint64_t sent = 0) {
  constexpr Nanos kForHandler = kSecond / 10;
  VirtualHost& host = input.host();
  const bool all_wait = sent == 0 ? MarkWaits(host) : AreAllStillWaiting(host);
  const int signal =
      all_wait && MayHandlerEndWait(host) ? NextHandledSignal(host.signals(), sent) : 0;
  if (signal == 0) {
    CheckDeadlock(input);
    return then(input);
  }
  g_has_tried_all_handlers =
      NextHandledSignal(host.signals(), sent | SignalsImpliedBy(host, signal)) == 0;
  SendSignal(input, signal);
  host.CallAt(host.Now() + kForHandler,
              [=, &input] { SendHandledSignals(input, then, sent | SignalBit(signal)); });
}

void Kill(RunningInput& input) { input.host().End(EndingKind::kCrash, "SIGKILL"); }

void CheckListeningAndKill(RunningInput& input) { CheckListening(input, &Kill); }

void SendSigtermThenSigkill(RunningInput& input) {
  constexpr Nanos kUntilKill = 5 * kSecond;
  if (std::ranges::count(input.later_steps(), SIGTERM, &Step::signal) == 0)
    SendSignal(input, SIGTERM);
  input.host().CallAt(input.host().Now() + kUntilKill,
                      [&input] { SendHandledSignals(input, &CheckListeningAndKill); });
}

// Ends the program when the plan is over. If it waits for a child's output, that child exits first
// and the program gets another second. `ended_children` counts how often that has happened.
void Terminate(RunningInput& input, int ended_children = 0, bool has_awaited_timeout = false) {
  constexpr int kMostChildren = 16;
  VirtualHost& host = input.host();
  if (ended_children == 0) RecordCallsAfterForks();
  if (input.tested().has_connected && !IsTryingForkSides() && SeemsToAwaitChild(host)) {
    // A main loop may only be between two rounds, so look again after its timeout.
    if (const TaskWait* const wait = WaitAfterFork(host);
        wait != nullptr && wait->deadline_ns != kForever && !has_awaited_timeout) {
      return host.CallAt(wait->deadline_ns + kSecond / 10,
                         [=, &input] { Terminate(input, ended_children, true); });
    }
    if (ended_children == 0 && RunningInput::purpose() == RunPurpose::kInput)
      ++TheEvidence().awaiting_child;
    if (ended_children < kMostChildren && EndChildOfReader(host))
      return host.CallAt(host.Now() + kSecond,
                         [=, &input] { Terminate(input, ended_children + 1); });
  }
  LearnSignals();  // do it now: a daemon may reset its handlers while it exits
  input.tested().was_stopped = true;
  input.tested().services_with_events = ServicesWithWaitingEvents(host);
  // SIGTERM or its handler may end the process and hide a deadlock, so check for that first.
  SendHandledSignals(input, &SendSigtermThenSigkill);
}

void TerminateLater(RunningInput& input) {
  input.host().CallAt(input.host().Now() + input.target().quiet_ns, [&input] { Terminate(input); });
}

void ResetStandardStreams() {
  static std::array<char, 1 << 16> buffer;
  if (stdout->_IO_buf_base != buffer.data() || __flbf(stdout) != 0)
    setvbuf(stdout, buffer.data(), _IOFBF, buffer.size());
  for (FILE* const stream : {stdin, stdout, stderr}) {
    __fsetlocking(stream, FSETLOCKING_BYCALLER);  // an input may end with the stream locked
    clearerr(stream);
  }
  __fpurge(stdin);
  BeginOutput();
}

// Drops the FILEs that the input has left open. The virtual host has closed their descriptors.
// The streams are only unlinked, because fclose(3) would call the functions of fopencookie(3), or
// write to memory that is gone. A stream whose descriptor is still open belongs to the C library,
// and stays.
void DropStreamsLeftOpen() {
  for (FILE* next = _IO_list_all; next != nullptr;) {
    FILE* const stream = std::exchange(next, next->_chain);
    if (ProgramHeap::Get().IsOfThisInput(stream) && !g_host->descriptors().IsOwn(stream->_fileno))
      _IO_un_link(stream);
  }
}

// Lets the thread of `settled` end first.
void TerminateSoon(RunningInput& input) {
  input.host().CallAt(input.host().Now() + kMillisecond, [&input] { Terminate(input); });
}

class ProgramClient : public Client {
 public:
  explicit ProgramClient(void (*after_settled)(RunningInput&))
      : settling_({.before = &FreshProcess::RestoreThread, .after = after_settled}) {}

  void Prepare(const FuzzTarget& target) final { settling_.Prepare(target); }
  [[nodiscard]] size_t CountThreads() const final { return settling_.CountThreads(); }
  void AddHooks(FuzzHooks& hooks) const final {
    hooks.before_alarm = [] { CheckDeadlock(*RunningInput::Current()); };
    hooks.prints = &RecordProgramOutput;
    hooks.forks = &Fork;
    hooks.surroundings = {OverlayDirectory(), &EffectiveUser, &EffectiveGroup};
  }

  void BeginInput(RunningInput& input) final {
    leaks_.reset();
    g_has_tried_all_handlers = false;
    ResetServices();
    SetDeliveredLength(std::nullopt);
    BeginAllocations(input.extras().failing_allocations);
    ResetStandardStreams();
  }
  void SetUp(VirtualHost& host) final {
    if (NeedsClusterKeys()) FollowMembership();
    SetUpProcess(host);
  }
  void Run(RunningInput& input) final {
    if (RunningInput::purpose() == RunPurpose::kLeaks) {
      leaks_.emplace(input.plan(), input.first_keys(),
                     static_cast<char*>(__builtin_frame_address(0)));
    }
    BeginClusterActions(input.extras().cluster_actions);
    ResetForksForInput(input.host());
    input.CallRun();
    ExitProcess(0);
  }
  void BeforeExit() final { CheckDeadlockAtExit(); }
  // A process may also die of a signal that cmapsim or the program itself sends to end it.
  [[nodiscard]] bool IsExpectedEnding(RunningInput& input, EndingKind ending) const final {
    if (ending != EndingKind::kCrash) return ending == EndingKind::kExit;
    const std::string_view name = EndingOf(input.trace().text())->detail;
    const auto is_named = [name](int signal) { return name == SignalName(signal); };
    if (std::ranges::any_of(std::array{SIGTERM, SIGKILL, SIGINT, SIGALRM}, is_named) ||
        std::ranges::any_of(input.target().signals, is_named) ||
        std::ranges::any_of(input.later_steps(), is_named, &Step::signal))
      return true;
    // Accept any signal as a deliberate exit after a failure, except SIGPIPE, which is a mistake.
    if (!HasReasonToGiveUp() || !name.starts_with("SIG") || is_named(SIGPIPE)) return false;
    CountDeliberateAbort();
    return true;
  }
  void EndInput(RunningInput& input) final {
    EndOutput();
    DropStreamsLeftOpen();
    if (!input.tested().was_stopped) RecordCallsAfterForks();
    const TraceEnding ending = *EndingOf(input.trace().text());
    input.tested().has_error = ending.detail != "0" && !input.tested().was_stopped;
  }

  void EndProcess() final { DropStreamsLeftOpen(); }

  void EndPlan(RunningInput& input) final {
    leaks_ ? ProbeLeaks(input, input.host().Now()) : Stop(input);
  }
  [[noreturn]] void OnRealExit(RunningInput& /*input*/, int /*status*/) final {
    RefuseCall("a call to exit from inside the C library");
  }

 private:
  virtual void SetUpProcess(VirtualHost& host) {
    host.descriptors().Inherit(FreshProcess::Current()->inherited());
  }
  void Stop(RunningInput& input) {
    const FuzzTarget& target = input.target();
    target.is_main&& target.settled == nullptr ? Terminate(input) : settling_.EndPlan(input);
  }
  void ProbeLeaks(RunningInput& input, Nanos first_repeat_ns);

  std::optional<LeakProbe> leaks_;
  Settling settling_;
};

void ProgramClient::ProbeLeaks(RunningInput& input, Nanos first_repeat_ns) {
  VirtualHost& host = input.host();
  if (!leaks_->NeedsAnotherRound(host)) {
    if (const std::string finding = leaks_->Finding(); !finding.empty()) {
      input.DropLaterEventsFrom(first_repeat_ns);
      input.RecordFactOutsidePlan(
          "the fuzzer repeated these steps to detect the leak, so `cmapsim run` may not report the "
          "leak");
      input.Fail(finding, Stacks::kNone, {.frames = leaks_->Origin()});
    }
    Kill(input);
  }
  Nanos length_ns = 0;
  for (const Step& step : leaks_->round()) {
    *input.later_steps().emplace_back(step).after_ns += host.Now();
    length_ns = std::max(length_ns, *step.after_ns);
    host.OtherStep(step);
  }
  length_ns = std::max(length_ns, RepeatClusterActions(input.extras().cluster_actions));
  host.CallAt(host.Now() + length_ns + input.target().quiet_ns,
              [=, this, &input] { ProbeLeaks(input, first_repeat_ns); });
}

class ProgramWithTarget final : public ProgramClient {
 public:
  ProgramWithTarget() : ProgramClient(&TerminateLater) {}

  [[nodiscard]] std::string_view Advice(RunningInput& input, EndingKind ending) const override {
    return Settling::Advice(input, ending);
  }

 private:
  void SetUpProcess(VirtualHost& host) override { Settling::SetHandlers(host); }
};

}  // namespace

std::unique_ptr<Client> MakeProgramClient() {
  return std::make_unique<ProgramClient>(&TerminateSoon);
}

std::unique_ptr<Client> MakeProgramWithTarget() { return std::make_unique<ProgramWithTarget>(); }

}  // namespace fuzz
}  // namespace cmapsim
