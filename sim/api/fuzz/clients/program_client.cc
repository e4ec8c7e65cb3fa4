#include "sim/api/fuzz/clients/program_client.h"

#include <algorithm>
#include <array>

#include "sim/api/fuzz/clients/given_files.h"
#include "sim/api/fuzz/clients/settling.h"
#include "sim/api/fuzz/finding_text.h"
#include "sim/api/fuzz/output.h"
#include "sim/api/fuzz/program/allocations.h"
#include "sim/api/fuzz/program/deadlocks.h"
#include "sim/api/fuzz/program/exits.h"
#include "sim/api/fuzz/program/fresh_process.h"
#include "sim/api/fuzz/program/leak_probe.h"
#include "sim/api/fuzz/program/learning.h"
#include "sim/api/fuzz/program/streams.h"
#include "sim/api/fuzz/program/users.h"
#include "sim/api/fuzz/refusal.h"
#include "sim/api/fuzz/search/forks.h"
#include "sim/api/fuzz/services/connections.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The signals whose handlers the program may still wait for.
uint64_t AwaitedSignals(RunningInput& input) {
  const auto handler_of = [&input](int signal) {
    return input.host().signals().action(signal).sa_handler;
  };
  uint64_t awaited = 0;
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    const auto handler = handler_of(signal);
    if (handler == SIG_DFL || handler == SIG_IGN || handler == &Settling::HandleFaultSignal ||
        IsSignalOfDefect(signal))
      continue;
    // These would only repeat what cmapsim's SIGTERM has done.
    const bool asks_to_end = signal == SIGTERM || signal == SIGINT || signal == SIGQUIT;
    if (!input.tested().was_stopped || !asks_to_end || handler != handler_of(SIGTERM))
      awaited |= SignalBit(signal);
  }
  return awaited;
}

void CheckDeadlock(RunningInput& input) {
  const std::string waits = FindDeadlock(input.host(), AwaitedSignals(input));
  if (!waits.empty()) input.Fail(EndingText(EndingKind::kDeadlock, waits));
}

void Terminate(RunningInput& input) {
  constexpr Nanos kUntilKill = 5 * kSecond;
  VirtualHost& host = input.host();
  LearnSignals();  // a daemon may give up its handlers when it ends
  // The signal would end the process, and hide a deadlock.
  if (host.signals().action(SIGTERM).sa_handler == SIG_DFL) CheckDeadlock(input);
  input.tested().was_stopped = true;
  Step& step = input.AddLaterStep(Op::kSignal);
  step.signal = SIGTERM;
  host.CarryOut(step);
  host.CallAt(host.Now() + kUntilKill, [&input] {
    CheckDeadlock(input);
    input.host().End(EndingKind::kCrash, "SIGKILL");
  });
}

void TerminateLater(RunningInput& input) {
  input.host().CallAt(input.host().Now() + input.target().quiet_ns, [&input] { Terminate(input); });
}

class ProgramClient : public Client {
 public:
  void AddHooks(FuzzHooks& hooks) const final {
    hooks.before_alarm = [] { CheckDeadlock(*RunningInput::Current()); };
    hooks.prints = &KeepOutput;
    hooks.forks = &Fork;
    hooks.surroundings = {GivenFiles(), &EffectiveUser, &EffectiveGroup};
  }

  void BeginInput(RunningInput& input) final {
    input.host().service().OnClusterChange(&FollowCluster);
    leaks_.reset();
    BeginServices();
    BeginAllocations(input.extras().failing_allocations);
    BeginStreams();
  }
  void SetUp(VirtualHost& host) override {
    host.descriptors().Inherit(FreshProcess::Current()->inherited());
  }
  void Run(RunningInput& input) final {
    if (RunningInput::purpose() == RunPurpose::kLeaks) {
      leaks_.emplace(input.plan(), input.first_keys(),
                     static_cast<char*>(__builtin_frame_address(0)));
    }
    BeginForks(input.host());
    input.CallRun();
    ExitProcess(0);
  }
  // A process may also die of a signal that cmapsim or the program itself sends to end it.
  [[nodiscard]] bool IsUsual(RunningInput& input, EndingKind ending) const final {
    if (ending != EndingKind::kCrash) return ending == EndingKind::kExit;
    const std::string_view name = EndingOf(input.trace().text())->detail;
    const auto is_named = [name](int signal) { return name == SignalName(signal); };
    if (HasReasonToGiveUp() && (is_named(SIGABRT) || is_named(SIGTRAP))) return true;
    return std::ranges::any_of(std::array{SIGTERM, SIGKILL, SIGINT, SIGALRM}, is_named) ||
           std::ranges::any_of(input.target().signals, is_named);
  }
  void EndInput(RunningInput& input) final {
    EndStreams();
    const TraceEnding ending = *EndingOf(input.trace().text());
    input.tested().has_error = ending.detail != "0" && !input.tested().was_stopped;
  }

  void EndPlan(RunningInput& input) final { leaks_ ? ProbeLeaks(input) : Stop(input); }
  [[noreturn]] void OnRealExit(RunningInput& /*input*/, int /*status*/) final {
    RefuseCall("an exit inside the C library");
  }

 private:
  virtual void Stop(RunningInput& input) { Terminate(input); }
  void ProbeLeaks(RunningInput& input);

  std::optional<LeakProbe> leaks_;
};

void ProgramClient::ProbeLeaks(RunningInput& input) {
  VirtualHost& host = input.host();
  if (!leaks_->WantsRound(host)) {
    if (const std::string finding = leaks_->Finding(); !finding.empty()) {
      input.later_steps().clear();
      input.NoteBeyondPlan("a leak shows only in the fuzzer, which repeats the steps");
      input.Fail(finding);
    }
    host.End(EndingKind::kCrash, "SIGKILL");
  }
  Nanos length_ns = 0;
  for (const Step& step : leaks_->round()) {
    *input.later_steps().emplace_back(step).after_ns += host.Now();
    length_ns = std::max(length_ns, *step.after_ns);
    host.OtherStep(step);
  }
  host.CallAt(host.Now() + length_ns + input.target().quiet_ns,
              [this, &input] { ProbeLeaks(input); });
}

class ProgramWithTarget final : public ProgramClient {
 public:
  void Prepare(const FuzzTarget& target) override { settling_.Prepare(target); }
  [[nodiscard]] size_t CountThreads() const override { return settling_.CountThreads(); }
  void SetUp(VirtualHost& host) override { Settling::SetHandlers(host); }
  [[nodiscard]] std::string_view Advice(RunningInput& input, EndingKind ending) const override {
    return Settling::Advice(input, ending);
  }

 private:
  void Stop(RunningInput& input) override { settling_.EndPlan(input); }

  Settling settling_{{.before = &FreshProcess::RestoreThread, .after = &TerminateLater}};
};

}  // namespace

std::unique_ptr<Client> MakeProgramClient() { return std::make_unique<ProgramClient>(); }

std::unique_ptr<Client> MakeProgramWithTarget() { return std::make_unique<ProgramWithTarget>(); }

}  // namespace fuzz
}  // namespace cmapsim
