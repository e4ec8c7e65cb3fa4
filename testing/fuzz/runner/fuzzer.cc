#include "testing/fuzz/runner/fuzzer.h"

#include <algorithm>
#include <cstdio>

#include "sim/host/calls/carry_out.h"
#include "sim/host/calls/real_calls.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/runtime/calls/wrapper.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/findings/crash_signals.h"
#include "testing/fuzz/findings/finding_text.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/process/shared_mappings.h"
#include "testing/fuzz/resources/own_resources.h"
#include "testing/fuzz/resources/restart.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/search/verdict.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// This size only reserves address space. The host has the trace emptied long before it is full.
constexpr size_t kTraceSize = 2 * kLongTraceSize;

// Refuses a program that has started a thread before `run`. That thread would run in real time, and
// would miss what the client tells it through simulated calls.
void RefuseEarlierThreads(size_t own) {
  // If the inputs do not run on the main thread, the main thread exists too and is allowed.
  const size_t expected = own + TheEngine().threads + (gettid() == getpid() ? 1 : 2);
  // Retry for a second, because Linux still lists a thread for a moment after it was joined.
  for (int tries = 0; tries < 100; ++tries, usleep(10'000)) {
    if (CountOwnThreads() <= expected) return;
  }
  Refuse(
      "the program started a thread before `run`, and cmapsim cannot schedule that thread; start "
      "and join all client threads inside `run`");
}

bool EqualsStringArray(const char* const* entries, const std::vector<std::string>& expected) {
  for (const std::string& one : expected) {
    if (entries == nullptr || *entries == nullptr || one != *entries++) return false;
  }
  return entries == nullptr || *entries == nullptr;
}

}  // namespace

Fuzzer::Fuzzer(std::unique_ptr<Client> client)
    : client_(std::move(client)),
      trace_(&shared_, ReserveZeroPages(kTraceSize, MAP_PRIVATE), kTraceSize),
      host_(trace_, &shared_, ClientCode::kFuzzTarget, Hooks()),
      input_(host_, trace_, shared_) {
  host_.injector().OnInjection([] { current_->input_.NoteInjection(); });
  host_.injector().WithholdIf([](size_t /*index*/, const Fault& fault) {
    const HarnessScope harness;
    return CrashTriggeredBy(fault) != nullptr;
  });
  MakeFileMappingsPrivate();
  FindClockInterceptor();
  WatchCrashSignals();
  PrepareThreadForLibraries();
  // err(3) and error(3) call the C library's own exit. This handler runs before the fuzzer's.
  on_exit(
      [](int status, void* /*unused*/) {
        if (InClient()) current_->client_->OnRealExit(current_->input_, status);
        SetClient(Caller::kHarness);
      },
      nullptr);
}

FuzzHooks Fuzzer::Hooks() const {
  FuzzHooks hooks = {.lacks = &RefuseCall,
                     .lacks_resource = &RefuseForResource,
                     .is_stuck =
                         [](EndingKind ending) {
                           current_->input_.Fail(current_->TextOfEnding(ending),
                                                 Stacks::kOfAllThreads);
                         },
                     .has_long_trace =
                         [] {
                           current_->client_->ReadTrace(current_->trace_.text());
                           current_->trace_.Reset();
                         }};
  // Judge the ending here, so that the SUMMARY line has the call that has caused it.
  hooks.before_exit = [] {
    current_->client_->BeforeExit();
    current_->FailUnlessExpected(EndingOf(current_->trace_.text())->kind);
  };
  client_->AddHooks(hooks);
  return hooks;
}

Fuzzer& Fuzzer::Get(std::unique_ptr<Client> (*make_client)()) {
  // AFL++ forks this process. The child needs a new Fuzzer, because it has none of the old one's
  // threads and timers, and would share libqb's rings with its parent.
  [[maybe_unused]] static const int once = pthread_atfork(nullptr, nullptr, [] {
    current_ = nullptr;
    RunningInput::ClearLatest();
  });
  if (current_ == nullptr) current_ = new Fuzzer(make_client());
  if (RunningInput::Current() != nullptr)
    Refuse(
        "cmapsim_fuzz was called while an input was running; a fuzz target that is built with "
        "cmapsim-cc must not define `main`");
  return *current_;
}

void Fuzzer::SetTarget(const cmapsim_fuzz_target& given, InputFormat format) {
  const auto fields = [](const cmapsim_fuzz_target& of) {
    return std::tuple(of.run, of.settled, of.faults, of.reconnect_ns);
  };
  if (decoder_ && format == target_.format && fields(given) == fields(given_) &&
      EqualsStringArray(given.keys, given_keys_))
    return;
  auto target = ReadTarget(given, format);
  if (!target) Refuse("cmapsim_fuzz_target: " + target.error());
  if ((given.faults & (CMAPSIM_ALLOCATIONS | CMAPSIM_MESSAGES)) != 0 && !host_.runs_process()) {
    Refuse(
        std::string("cmapsim_fuzz_target: `faults` includes ") +
        ((given.faults & CMAPSIM_ALLOCATIONS) != 0 ? "CMAPSIM_ALLOCATIONS" : "CMAPSIM_MESSAGES") +
        ", which requires building the target with cmapsim-cc");
  }
  NoteFaultsThatTargetOmits(*target);
  target->has_cluster_keys = NeedsClusterKeys();
  target->services = ImportedServices();
  given_ = given;
  given_keys_.assign(given.keys, given.keys + target->keys.size());
  SetTarget(*std::move(target));
}

void Fuzzer::SetTarget(FuzzTarget target) {
  target_ = std::move(target);
  input_.SetDecoder(decoder_.emplace(target_));
  SearchSummary::Get().AddTarget(target_);
  client_->Prepare(target_);
}

void Fuzzer::Run(std::span<const uint8_t> bytes) {
  if (HasStartedOtherThread() || RunningInput::Latest() == nullptr)
    RefuseEarlierThreads(client_->CountThreads());
  answers_.clear();
  if (RunningInput::purpose() == RunPurpose::kInput) ResumeSearch();
  WatchSystemCallsOrWarn();
  // Flush now, so that whatever the streams hold later has been written by the client.
  std::fflush(nullptr);
  if (!input_.BeginRun(bytes)) return;
  BeginLibraryCalls(std::ssize(input_.plan().steps) + 1);
  client_->BeginInput(input_);
  const EndingKind ending =
      host_.Run(input_.plan(), input_.first_keys(), TraceLevel::kHost, [this] {
        client_->SetUp(host_);
        for (const Step& step : input_.plan().steps) host_.OtherStep(step);
        EndPlanWhenQuiet();
        client_->Run(input_);
      });
  if (ending != EndingKind::kExit && ending != EndingKind::kCrash) FailUnlessExpected(ending);
  input_.End();
  RestoreDirectory();
  t_running_call = {};
  client_->EndInput(input_);
  if (RunningInput::purpose() != RunPurpose::kInput) return;
  JudgeAfterInput(input_.tested());
  RestartIfMemoryIsShort(host_.injector().count(LibcCall::pthread_create));
}

int Fuzzer::CallTarget(int (*target)(const uint8_t*, size_t), std::span<const uint8_t> bytes) {
  WatchSystemCallsOrWarn();
  host_.BeginProcess();
  SetClient(Caller::kOutsideRun);
  const int result = target(bytes.data(), bytes.size());
  SetClient(Caller::kHarness);
  host_.EndProcess();
  client_->EndProcess();
  return result;
}

void Fuzzer::FailUnlessExpected(EndingKind ending) {
  if (client_->IsExpectedEnding(input_, ending)) return;
  const std::string signal(ending == EndingKind::kCrash ? EndingOf(trace_.text())->detail : "");
  input_.Fail(TextOfEnding(ending), Stacks::kNone, {.kind = signal});
}

std::string Fuzzer::TextOfEnding(EndingKind ending) {
  return EndingText(ending, EndingOf(trace_.text())->detail)
      .append(client_->Advice(input_, ending));
}

// A fault is injected whenever the client reaches it, so each one moves the end of the plan.
void Fuzzer::EndPlanWhenQuiet() {
  if (input_.has_returned()) return;
  const Nanos quiet_ns = input_.EndOfPlan() + target_.quiet_ns;
  if (host_.Now() < quiet_ns) return host_.CallAt(quiet_ns, [this] { EndPlanWhenQuiet(); });
  input_.SuspendFaults(+1);
  client_->EndPlan(input_);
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
