#include "sim/api/fuzz/fuzzer.h"

#include <algorithm>
#include <cstdio>

#include "sim/api/fuzz/connection_heap.h"
#include "sim/api/fuzz/crash_signals.h"
#include "sim/api/fuzz/engine.h"
#include "sim/api/fuzz/finding_text.h"
#include "sim/api/fuzz/library_calls.h"
#include "sim/api/fuzz/library_memory.h"
#include "sim/api/fuzz/program/allocations.h"
#include "sim/api/fuzz/program/deadlocks.h"
#include "sim/api/fuzz/program/exits.h"
#include "sim/api/fuzz/program/fresh_process.h"
#include "sim/api/fuzz/program/learning.h"
#include "sim/api/fuzz/program/streams.h"
#include "sim/api/fuzz/refusal.h"
#include "sim/api/fuzz/services/connections.h"
#include "sim/host/calls/call_watch.h"
#include "sim/host/calls/carry_out.h"
#include "sim/host/calls/real_calls.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/plan/fairness/fair_faults.h"
#include "sim/service/cmap/rules.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Address space. The host has the trace emptied long before it is full.
constexpr size_t kTraceSize = 2 * kLongTraceSize;

std::string ExitText(const std::string& status) {
  return "exit: the client has ended the process with " + status + "; expected that `run` returns";
}

std::string DeadlockText(const std::string& waits) {
  return "deadlock: the client waits for what can never come (" + waits + ")";
}

// Such a thread would run in real time, and miss what the client tells it through simulated calls.
void RefuseEarlierThreads(size_t own) {
  // A main thread may wait for the one that fuzzes.
  const size_t expected = own + TheEngine().threads + (gettid() == getpid() ? 1 : 2);
  // Linux lists a thread for a moment after it was joined.
  for (int tries = 0; tries < 100; ++tries, usleep(10'000)) {
    if (CountOwnThreads() <= expected) return;
  }
  Refuse(
      "the program has started a thread before `run`, which cmapsim cannot schedule; expected "
      "that `run` starts and joins all threads of the client");
}

void WatchOrSaySo() {
  static bool has_said = false;
  if (WatchThisThread(ClientCode::kFuzzTarget) || std::exchange(has_said, true)) return;
  Say("note: cmapsim cannot watch the client's system calls, which takes Linux 5.11 and no "
      "valgrind; so a call that it does not intercept in the C library reaches the machine");
}

bool HasEntries(const char* const* entries, const std::vector<std::string>& expected) {
  for (const std::string& one : expected) {
    if (entries == nullptr || *entries == nullptr || one != *entries++) return false;
  }
  return entries == nullptr || *entries == nullptr;
}

}  // namespace

Fuzzer::Fuzzer()
    : trace_(&shared_, Reserve(kTraceSize, MAP_PRIVATE), kTraceSize),
      host_(trace_, &shared_, ClientCode::kFuzzTarget,
            {.lacks = &RefuseCall,
             .has_long_trace = [] { current_->EmptyTrace(); },
             .before_alarm = [] { current_->CheckDeadlock(); },
             .prints = FreshProcess::Current() == nullptr ? nullptr : &KeepOutput}) {
  host_.injector().OnInjection([] { current_->NoteInjection(); });
  host_.service().OnClusterChange(&FollowCluster);
  FindClockInterceptor();
  WatchCrashSignals();
  PrepareThreadForLibraries();
  // err(3) and error(3) call the C library's own exit. This handler runs before the fuzzer's.
  on_exit(
      [](int status, void* /*unused*/) {
        if (InClient() && g_host->runs_process()) RefuseCall("an exit inside the C library");
        if (InClient()) current_->Fail(ExitText(std::to_string(status)));
      },
      nullptr);
}

Fuzzer& Fuzzer::Get() {
  // AFL++ forks. A child has none of our threads and timers, and would share the rings.
  [[maybe_unused]] static const int once =
      pthread_atfork(nullptr, nullptr, [] { current_ = nullptr; });
  if (current_ == nullptr) current_ = new Fuzzer;
  if (current_->running_)
    Refuse(
        "cmapsim_fuzz was called by the client that it runs; with cmapsim-cc, expected a fuzz "
        "target without a `main`");
  return *current_;
}

void Fuzzer::SetTarget(const cmapsim_fuzz_target& given, InputFormat format) {
  const auto fields = [](const cmapsim_fuzz_target& of) {
    return std::tuple(of.run, of.settled, of.faults, of.reconnect_ns);
  };
  if (decoder_ && format == target_.format && fields(given) == fields(given_) &&
      HasEntries(given.keys, given_keys_))
    return;
  auto target = ReadTarget(given, format);
  if (!target) Refuse("cmapsim_fuzz_target: " + target.error());
  if ((given.faults & CMAPSIM_ALLOCATIONS) != 0 && !host_.runs_process())
    Refuse(
        "cmapsim_fuzz_target: faults has CMAPSIM_ALLOCATIONS; expected a target that is built with "
        "cmapsim-cc");
  given_ = given;
  given_keys_.assign(given.keys, given.keys + target->keys.size());
  SetTarget(*std::move(target));
}

void Fuzzer::SetTarget(FuzzTarget target) {
  target_ = std::move(target);
  plan_ = target_.first;
  decoder_.emplace(target_);
  SearchSummary::Get().AddTarget(target_);
  if (target_.settled == nullptr || settling_) return;
  if (!settling_.emplace().Start()) Refuse("the machine has no thread left for `settled`");
  settling_->Prepare(&PrepareThreadForLibraries);
  sem_post(&settling_->turn());
  settling_->AwaitEnd();
}

void Fuzzer::Run(std::span<const uint8_t> input) {
  if (HasStartedOtherThread() || inputs_ == 0) RefuseEarlierThreads(settling_ ? 1 : 0);
  extras_ = decoder_->Decode(input, plan_);
  first_keys_ = decoder_->FirstKeysWith(extras_.first_keys);
  faults_ = plan_.faults;
  suspended_ = 0;
  last_injection_ns_ = 0;
  phase_ = Phase::kPlan;
  later_steps_.clear();
  leaks_.reset();
  answers_.clear();
  earlier_trace_ = {};
  tested_ = {};
  reported_ = false;
  ++inputs_;
  begin_ = std::chrono::steady_clock::now();
  BeginLibraryCalls(std::ssize(plan_.steps) + 1);
  BeginServices();
  BeginAllocations(extras_.failing_allocations);
  WatchOrSaySo();
  std::fflush(nullptr);  // the rest is the client's
  host_.runs_process() ? BeginStreams() : LibraryMemory::Get().BeginInput();
  running_ = true;
  const EndingKind ending =
      host_.Run(plan_, *first_keys_, TraceLevel::kHost, [this] { RunClient(); });
  if (!IsUsualEnding(ending)) Fail(Explain(ending));
  running_ = false;
  RestoreDirectory();
  t_in_libcmap = false;
  host_.runs_process() ? EndStreams() : LibraryMemory::Get().EndInput();
  tested_.had_fault = HadFault();
  if (purpose_ == RunPurpose::kInput) SearchSummary::Get().Add(tested_);
}

// A process may also die of a signal that cmapsim or the program itself sends to end it.
bool Fuzzer::IsUsualEnding(EndingKind ending) const {
  if (!host_.runs_process()) return ending == EndingKind::kFinished;
  if (ending != EndingKind::kCrash) return ending == EndingKind::kExit;
  const std::string_view name = EndingOf(trace_.text())->detail;
  const auto is_named = [name](int signal) { return name == SignalName(signal); };
  return std::ranges::any_of(std::array{SIGTERM, SIGKILL, SIGINT, SIGALRM}, is_named) ||
         std::ranges::any_of(target_.signals, is_named);
}

bool Fuzzer::HadFault() {
  const auto was_fault = [this](const Step& step) {
    return (step.op == Op::kService || step.op == Op::kSignal) && *step.after_ns <= host_.Now();
  };
  return std::ranges::any_of(host_.injector().injections(), [](auto count) { return count > 0; }) ||
         std::ranges::any_of(plan_.steps, was_fault) || !FailedAllocations().empty();
}

void Fuzzer::NoteRead(std::string_view key) const {
  SearchSummary& summary = SearchSummary::Get();
  const auto changes_it = [key](const Step& step) { return step.key == key; };
  const bool may_be_copy = target_.format == InputFormat::kSecond && !SubtreeOf(key).empty();
  if (!summary.NoteSeen(key) && !may_be_copy && cmap::IsKeyName(key) &&
      std::ranges::none_of(plan_.steps, changes_it))
    summary.NoteUnlisted(key);
}

void Fuzzer::RunClient() {
  for (const int signal : {kInterruptingSignal, kRestartingSignal}) {
    struct sigaction action = {};
    action.sa_handler = [](int /*signal*/) {};
    action.sa_flags = signal == kRestartingSignal ? SA_RESTART : 0;
    if (!target_.is_main) host_.signals().SetAction(signal, action);
  }
  for (const Step& step : plan_.steps) host_.OtherStep(step);
  if (purpose_ == RunPurpose::kLeaks)
    leaks_.emplace(plan_, *first_keys_, static_cast<char*>(__builtin_frame_address(0)));
  EndPlanWhenQuiet();
  host_.EnterClient();
  errno = 0;
  target_.run();
  phase_ = Phase::kReturned;
  if (host_.runs_process()) ExitProcess(0);
  host_.LeaveClient();
  CheckWhatIsLeft();
  // Otherwise a write to a stream from before `run` would pass until its buffer is full.
  SetClient(Caller::kClient);
  std::fflush(nullptr);
  SetClient(Caller::kHarness);
  host_.client_mappings().clear();  // the client may keep them, like its heap
}

void Fuzzer::EmptyTrace() {
  if (!host_.runs_process()) earlier_trace_.Read(trace_.text());
  trace_.Reset();
}

// The end of the plan ----------------------------------------------------------------------------

// A fault is injected whenever the client reaches it, so each one moves the end of the plan.
void Fuzzer::EndPlanWhenQuiet() {
  if (phase_ != Phase::kPlan) return;
  Nanos over_ns = std::max(last_injection_ns_, target_.begin_ns);
  for (size_t i = 0; i < faults_.size(); ++i) {
    if (host_.injector().injections()[i] > 0 && RowOf(faults_[i].kind).Takes(FaultField::kDelay))
      over_ns += faults_[i].delay_ns;
  }
  for (const Step& step : plan_.steps) over_ns = std::max(over_ns, *step.after_ns);
  const Nanos quiet_ns = over_ns + target_.quiet_ns;
  if (host_.Now() < quiet_ns) return host_.CallAt(quiet_ns, [this] { EndPlanWhenQuiet(); });
  phase_ = Phase::kOver;
  SuspendFaults(+1);
  leaks_ ? ProbeLeaks() : EndPlan();
}

void Fuzzer::ProbeLeaks() {
  if (!leaks_->WantsRound(host_)) {
    if (const std::string finding = leaks_->Finding(); !finding.empty()) {
      later_steps_.clear();
      Fail(finding);
    }
    host_.End(EndingKind::kCrash, "SIGKILL");
  }
  Nanos length_ns = 0;
  for (const Step& step : leaks_->round()) {
    *later_steps_.emplace_back(step).after_ns += host_.Now();
    length_ns = std::max(length_ns, *step.after_ns);
    host_.OtherStep(step);
  }
  host_.CallAt(host_.Now() + length_ns + target_.quiet_ns, [this] { ProbeLeaks(); });
}

void Fuzzer::EndPlan() {
  if (target_.is_main) return Terminate();
  if (target_.settled == nullptr) return KillService();
  ClientThread& task = host_.StartThreadOn(*settling_, [this] { Settle(); });
  task.keeps_turn = true;
  task.blocked_signals = ~uint64_t{0};  // they are for the client's threads
}

void Fuzzer::SuspendFaults(int change) {
  suspended_ += change;
  for (size_t i = 0; i < faults_.size(); ++i)
    plan_.faults[i].nth = suspended_ > 0 ? INT64_MAX : faults_[i].nth;
}

Step& Fuzzer::AddLaterStep(Op op) {
  Step& step = later_steps_.emplace_back();
  step.op = op;
  step.after_ns = host_.Now();
  step.id = static_cast<int32_t>(plan_.steps.size() + later_steps_.size() - 1);
  return step;
}

void Fuzzer::TerminateLater() {
  if (host_.runs_process()) host_.CallAt(host_.Now() + target_.quiet_ns, [this] { Terminate(); });
}

void Fuzzer::Terminate() {
  constexpr Nanos kUntilKill = 5 * kSecond;
  LearnSignals();  // a daemon may give up its handlers when it ends
  // A handler may be all that the threads wait for.
  if (host_.signals().action(SIGTERM).sa_handler == SIG_DFL) CheckDeadlock();
  Step& step = AddLaterStep(Op::kSignal);
  step.signal = SIGTERM;
  host_.CarryOut(step);
  host_.CallAt(host_.Now() + kUntilKill, [this] {
    CheckDeadlock();
    host_.End(EndingKind::kCrash, "SIGKILL");
  });
}

void Fuzzer::CheckDeadlock() {
  if (const std::string waits = FindDeadlock(host_.tasks(), host_.has_alarm()); !waits.empty())
    Fail(DeadlockText(waits));
}

void Fuzzer::KillService() {
  Step& step = AddLaterStep(Op::kService);
  step.action = ServiceAction::kKill;
  host_.CarryOut(step);
  TerminateLater();
  // Over sockets, libqb gives the client a datagram socket to wait for, and Linux would never
  // report its end. That is not the client's defect, and `run` must return.
  VirtualService& service = host_.service();
  for (int i = 0; i < service.connection_count(); ++i) {
    if (ServiceDatagrams* const events = service.connection(i).events) events->HangUp();
  }
}

void Fuzzer::Settle() {
  host_.waits().AwaitRest("settled");
  if (phase_ == Phase::kReturned) return;
  phase_ = Phase::kSettled;
  tested_.has_settled = true;
  WatchOrSaySo();
  if (host_.runs_process()) FreshProcess::RestoreThread();
  SetClient(Caller::kClient);
  target_.settled();
  SetClient(Caller::kHarness);
  ClientThread& me = host_.tasks().current();
  // raise(3) stops many a client, and its signal would end with this task.
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    if ((me.pending_signals & SignalBit(signal)) != 0) host_.delivery().Raise(signal);
  }
  me.pending_signals = 0;
  TerminateLater();
  me.destructors.clear();  // the thread goes on, and so do its thread_local objects
}

// Findings ---------------------------------------------------------------------------------------

void Fuzzer::CheckWhatIsLeft() {
  if (host_.injector().count(LibcCall::connect) > 0) {
    has_connected_ = true;
    if (CountLibcmapCalls() == 0) {
      Refuse(
          "the client connects without the shared library libcmap, for example with a static one, "
          "or loads it late; expected "
          "a program that is linked only with -lcmap");
    }
  } else if (plan_.faults.empty() && !std::exchange(has_connected_, true)) {
    Say("note: `run` has returned without connecting to the service, so no key or fault of an "
        "input reaches the client");
  }
  if (host_.tasks().several()) {
    SuspendFaults(+1);
    const auto alone = [this] { return !host_.tasks().several(); };
    const Nanos until_ns = host_.Now() + target_.quiet_ns;
    host_.time().Expect(until_ns);
    if (host_.waits().Until(until_ns, alone, "the end of its threads") != WakeReason::kReady)
      Fail("leak: `run` has returned, and a thread of the client goes on; end and join it");
  }
  const std::string open = LeftOpen(host_.descriptors(), earlier_trace_, trace_.text());
  if (open.empty()) return;
  Fail("leak: `run` has returned, and has left open: " + open +
       (HasOpenMainContext() ? ". GLib has an eventfd for each GMainContext, and never frees the "
                               "default one; make and free one of your own"
                             : ""));
}

std::string Fuzzer::Explain(EndingKind ending) const {
  const std::string detail(EndingOf(trace_.text())->detail);
  if (ending == EndingKind::kLivelock) return "spin: the client makes calls without ever waiting";
  if (ending == EndingKind::kExit) return ExitText(detail);
  if (ending == EndingKind::kCrash) {
    return "crash: " + detail + " has ended the client" +
           (target_.is_main ? "" : ". Only a handler or SIG_IGN that is set inside `run` counts");
  }
  if (ending != EndingKind::kDeadlock && ending != EndingKind::kStall)
    return std::string(EndingName(ending)) + ": " + detail;
  std::string text =
      ending == EndingKind::kDeadlock
          ? DeadlockText(detail)
          : "stall: the client has only waited and woken for an hour (" + detail + ")";
  if (!later_steps_.empty()) {
    return text +
           ". The service has died for good, and `run` has not returned. A client that is "
           "meant to go on needs `settled`";
  }
  if (phase_ != Phase::kSettled) return text;
  return text +
         ". `settled` was called, and `run` has not returned. `settled` has a thread of "
         "its own, so it must wake the client's loop";
}

Plan Fuzzer::PlanSoFar() {
  Plan plan = plan_;
  decoder_->SetFirstKeys(extras_.first_keys, plan);
  plan.steps.insert(plan.steps.end(), later_steps_.begin(), later_steps_.end());
  std::erase_if(plan.steps, [this](const Step& step) { return *step.after_ns > host_.Now(); });
  if (target_.format == InputFormat::kSecond)
    std::ranges::stable_sort(plan.steps, {}, &Step::after_ns);
  plan.faults.clear();
  for (size_t i = 0; i < faults_.size(); ++i) {
    if (host_.injector().injections()[i] > 0) plan.faults.push_back(faults_[i]);
  }
  return plan;
}

std::vector<std::string> Fuzzer::BeyondPlan() const {
  std::vector<std::string> facts;
  for (const int64_t nth : FailedAllocations())
    facts.push_back("allocation " + std::to_string(nth) + " of the program's own code has failed");
  if (leaks_ && phase_ == Phase::kOver && later_steps_.empty())
    facts.emplace_back("a leak shows only in the fuzzer, which repeats the steps");
  if (!ServiceConnections().empty())
    facts.emplace_back(
        "the program has used cfg, CPG or quorum, which `cmapsim run` serves only with "
        "--corosync");
  return facts;
}

void Fuzzer::Report(std::string_view finding) {
  if (purpose_ == RunPurpose::kLearning) _exit(0);
  if (inputs_ == 0 || (target_.is_main && !running_) || std::exchange(reported_, true)) return;
  RestoreDirectory();  // the fuzzer writes its files there
  ShowOutput();
  std::fflush(stdout);
  std::fputs(FindingText(finding, trace_.text(), PlanSoFar(), BeyondPlan()).c_str(), stderr);
}

void Fuzzer::Fail(std::string_view finding) {
  SetClient(Caller::kHarness);
  Report(finding);
  std::abort();
}

const char* Fuzzer::ValueOf(std::string_view key) {
  const char* text = nullptr;
  const auto take = [&](std::string_view name, const cmap::ValueView& value) {
    if (name != key) return;
    const bool is_string = value.type == ValueType::kString;
    text =
        answers_
            .insert(FormatValue(value.type, is_string ? cmap::BeforeNul(value.bytes) : value.bytes))
            .first->c_str();
  };
  const cmap::Service& maps = host_.service().maps();
  if (MapOfKey(key) != kIcmap) {
    maps.ForEachKey(MapOfKey(key), take);
  } else if (const auto value = maps.Peek(key)) {
    take(key, *value);
  }
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
