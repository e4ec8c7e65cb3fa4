#include "testing/unit/body.h"

#include <cxxabi.h>
#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "sim/injection/counted/world_client.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/review/missed_steps.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/key_listing.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/preload/allocator.h"
#include "sim/preload/guest/service_requests.h"
#include "sim/runtime/calls/jumps.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/runtime/report/plan_record.h"
#include "sim/service/model/configured_keys.h"
#include "sim/world/corosync/setup.h"
#include "testing/unit/coverage.h"
#include "testing/unit/engines/world_engine.h"
#include "testing/unit/generated_faults.h"
#include "testing/unit/leaks/body_leaks.h"
#include "testing/unit/leaks/leaked_memory.h"
#include "testing/unit/leaks/origins.h"
#include "testing/unit/sanitizers.h"
#include "testing/unit/unreached_faults.h"

extern "C" void* __libc_stack_end;

namespace cmapsim {
inline namespace unit {
namespace {

Body* g_current = nullptr;

constexpr size_t kMostFaults = 4095;

// The upper end of the calling thread's stack, which has this frame. glibc puts the descriptor of
// each thread there, except that of the main thread.
uintptr_t StackEnd(uintptr_t frame) {
  const uintptr_t descriptor = pthread_self();
  return descriptor > frame ? descriptor : reinterpret_cast<uintptr_t>(__libc_stack_end);
}

// CS_ERR_LIBRARY means that the service has died while it had the request.
cmapsim_service_state StateInAnswer(std::string_view answer) {
  if (answer == "dead" || answer == "CS_ERR_LIBRARY") return CMAPSIM_DEAD;
  return answer == "stopped" ? CMAPSIM_STOPPED : CMAPSIM_RUNNING;
}

// Whether the test has a fault with one of these meanings. The test then cannot know the service's
// state.
bool HasFault(std::initializer_list<FaultMeaning> meanings) {
  return std::ranges::any_of(g_test_engine->Faults(), [&](const Fault& fault) {
    return std::ranges::count(meanings, MeaningOf(fault.kind)) > 0;
  });
}

}  // namespace

bool Body::MayServiceHaveDied() {
  return HasFault({FaultMeaning::kKills, FaultMeaning::kRestarts});
}

Body* Body::Current() { return g_current; }

Body::~Body() {
  g_current = nullptr;
  g_test_engine = nullptr;
}

void Body::Run(void (*body)(void* context), void* context) {
  g_current = this;
  g_test_engine = &engine_;
  body_frame_ = reinterpret_cast<uintptr_t>(__builtin_frame_address(0));
  stack_end_ = StackEnd(body_frame_);
  // Registered last, this handler ends the process before the test program's own exit handlers run.
  on_exit(
      [](int status, void* /*unused*/) {
        if (g_current == nullptr) return;
        std::fflush(nullptr);  // as the client, because writing to a file needs a world
        g_current->BeforeExit(status);
        g_current->EndProcess(status);
      },
      nullptr);
  // Assertions of many C frameworks jump back to their runner. The process of a body has a copy of
  // the runner's frames. There it would go on with the next test.
  g_before_jump = [](uintptr_t stack) {
    if (g_current != nullptr && g_current->JumpLeavesBody(stack)) g_current->End("exit longjmp");
  };
  if (plan_ != Plan()) reports_.Note(CMAPSIM_NOTE_STEPS, RecordOf(plan_));
  UseConfigurationOfCommand();
  engine_.WithholdFaultsIf([](size_t index, const Fault& fault) {
    return g_current != nullptr && g_current->WithholdsFault(index, fault);
  });
  BeginOrigins(body_frame_);
  engine_.WatchCreations(&RecordOrigin);
  MarkTestThread();
  engine_.caller() = Caller::kClient;
  try {
    body(context);
  } catch (abi::__forced_unwind&) {  // pthread_exit(3)
    End("exit pthread_exit");
  }
  engine_.caller() = Caller::kHarness;
  if (!engine_.IsProcessOfBody()) {
    reports_.MarkChildReturnedFromBody();
    _exit(0);
  }
  if (reports_.empty()) ReportLeaks(engine_, checked_leaks_, reports_);
  ReportUnreached();
  engine_.NoteReturn();
  if ((checked_leaks_ & CMAPSIM_LEAK_MEMORY) != 0 && reports_.empty() && HasLeakedMemory())
    EndProcess(kLeakStatus);
}

void Body::AllowLeaks(int kinds) {
  const TestCall call;
  if ((kinds & ~CMAPSIM_LEAK_ALL) != 0)
    FailForMisuse("cmapsim_allow_leaks_of",
                  "expected a combination of the constants CMAPSIM_LEAK_*");
  checked_leaks_ &= ~kinds;
}

void Body::AllowExit(int status) {
  const TestCall call;
  reports_.allowed_exits().set(static_cast<uint8_t>(status));  // as exit(3) truncates it
}

// Ends of a body other than a return -------------------------------------------------------------

bool Body::JumpLeavesBody(uintptr_t stack) const {
  return engine_.caller() == Caller::kClient && engine_.IsProcessOfBody() && stack > body_frame_ &&
         stack < stack_end_;
}

void Body::BeforeExit(int status) {
  if (engine_.caller() != Caller::kClient || !engine_.IsProcessOfBody()) return;
  const EngineScope harness;
  if (reports_.allowed_exits()[static_cast<uint8_t>(status)]) ReportUnreached();
}

void Body::End(std::string_view ending) {
  engine_.caller() = Caller::kHarness;
  if (engine_.IsProcessOfBody()) engine_.NoteEnding(ending);
  EndProcess(engine_.IsProcessOfBody() ? 0 : 1);
}

void Body::EndProcess(int status) const {
  engine_.caller() = Caller::kHarness;
  std::fflush(nullptr);
  if (!forked() && engine_.IsProcessOfBody()) TrapIntoDebugger();
  if (forked()) WriteCoverageOfNewLibraries();
  ShareCoverage();
  ExitThroughSanitizers(status);
}

void Body::Fail(std::string_view file, int line, std::string_view message) {
  engine_.caller() = Caller::kHarness;
  reports_.Add(CMAPSIM_FATAL, file, line, message);
  Finish();
}

void Body::Finish() {
  engine_.caller() = Caller::kHarness;
  if (reports_.empty()) ReportUnreached();
  // Without a fork, End stops the test program itself, so the reports must be printed here.
  if (!forked()) {
    for (const auto& report : reports_.Read()) std::fprintf(stderr, "%s\n", report.message.c_str());
  }
  End("finished");
}

void Body::FailForMisuse(const char* function_name, const std::string& problem) {
  Fail("", 0, std::string(function_name) + ": " + problem);
}

void Body::Report(cmapsim_kind kind, std::string_view file, int line, std::string_view message) {
  const TestCall call;
  reports_.Add(kind, file, line, message);
}

// The service ------------------------------------------------------------------------------------

std::string Body::SendSteps(std::vector<Step> steps) {
  used_ = true;
  for (Step& step : steps) {
    step.id = static_cast<int32_t>(plan_.steps.size()) + steps_++;
    reports_.Note(CMAPSIM_NOTE_STEPS, RecordOf(step, Now()));
  }
  return steps.size() == 1 ? engine_.RequestStep(steps[0]) : RequestSteps(steps, steps[0].id);
}

std::string Body::Read(const std::string& key) {
  used_ = true;
  Step step;
  step.op = Op::kGet;
  step.key = key;
  return engine_.RequestStep(step);
}

cmapsim_service_state Body::State() {
  const TestCall call;
  return StateInAnswer(Read("totem.version"));
}

void Body::AwaitService(const char* function_name) {
  const Nanos begin_ns = Now();
  const Nanos most_ns = HasFault({FaultMeaning::kPauses}) ? 30 * kDay : 0;
  while (State() == CMAPSIM_STOPPED) {
    const Nanos waited_ns = Now() - begin_ns;
    if (waited_ns >= most_ns) {
      FailForMisuse(function_name,
                    "the service is paused, so its keys and members cannot be changed; call "
                    "cmapsim_continue (Continue in C++) first");
    }
    engine_.Sleep(std::max(waited_ns / 4, kMillisecond));
  }
}

std::string Body::SendChange(const char* function_name, const std::vector<Step>& steps) {
  std::string answer = SendSteps(steps);
  while (StateInAnswer(answer) == CMAPSIM_STOPPED) {
    AwaitService(function_name);
    // Resend only to a real corosync: the simulated service runs the queued step when it resumes.
    answer = engine_.HasRealCorosync() ? SendSteps(steps) : "CS_OK";
  }
  if (StateInAnswer(answer) != CMAPSIM_DEAD) return answer;
  if (MayServiceHaveDied()) return "CS_OK";
  FailForMisuse(function_name,
                "the service is not running, so its keys cannot be changed; call cmapsim_start "
                "(Start in C++) first");
}

void Body::ChangeKey(const char* function_name, const char* name, const Value* value) {
  const TestCall call;
  const std::string key = name;
  const Step step = ChangeStep(key, value != nullptr ? std::optional(*value) : std::nullopt, {});
  if (engine_.HasRealCorosync() && step.map != kIcmap) {
    FailForMisuse(function_name, key + ": statistics cannot be changed with the real corosync");
  }
  const std::string answer = SendChange(function_name, {step});
  if (answer == "CS_OK" || (answer == "CS_ERR_NOT_EXIST" && MayServiceHaveDied())) return;
  if (answer == "CS_ERR_ACCESS" && engine_.HasRealCorosync()) {
    FailForMisuse(function_name,
                  key + " is read-only in the real corosync; set it in the --config file");
  }
  FailForMisuse(function_name,
                key + ": " + (answer == "CS_ERR_NOT_EXIST" ? "no such key" : answer));
}

const char* Body::Get(const char* key) {
  const TestCall call;
  const std::string name = key;
  if (engine_.HasRealCorosync() && MapOfKey(name) != kIcmap) {
    FailForMisuse("cmapsim_get", name + ": with the real corosync, use libcmap to read statistics");
  }
  answer_ = Read(name);
  while (engine_.HasRealCorosync() && StateInAnswer(answer_) == CMAPSIM_STOPPED &&
         HasFault({FaultMeaning::kPauses})) {
    AwaitService("cmapsim_get");
    answer_ = Read(name);
  }
  constexpr std::string_view kFound = "CS_OK ";
  if (answer_.starts_with(kFound)) return answer_.c_str() + kFound.size();
  if (answer_ == "CS_ERR_NOT_EXIST") return nullptr;
  if (StateInAnswer(answer_) == CMAPSIM_RUNNING)
    FailForMisuse("cmapsim_get", name + ": " + answer_);
  if (engine_.HasRealCorosync()) {
    const bool is_dead = StateInAnswer(answer_) == CMAPSIM_DEAD;
    if (is_dead && MayServiceHaveDied()) return nullptr;
    FailForMisuse("cmapsim_get", is_dead ? "the real corosync is not running, so its keys cannot "
                                           "be read; call cmapsim_start (Start in C++) first"
                                         : "the real corosync is paused, so its keys cannot be "
                                           "read; call cmapsim_continue (Continue in C++) first");
  }
  for (const FirstKey& last : engine_.LastKeys()) {
    if (last.key != key) continue;
    answer_ = FormatValue(last.value);
    return answer_.c_str();
  }
  return nullptr;
}

void Body::ControlService(ServiceAction action) {
  const TestCall call;
  Step step;
  step.op = Op::kService;
  step.action = action;
  const std::string answer = SendSteps({step});
  if (answer != "CS_OK") FailForMisuse("cannot control the service", answer);
}

// Faults and plans -------------------------------------------------------------------------------

void Body::RefuseIfUninjectable(const Fault& fault) {
  // A fault with a `process` is for another program, which may have the usual allocator.
  const bool is_own = fault.process == ProgramName();
  if (!Allocates(fault.call) || !is_own || fault.optional || !HasOwnAllocator()) return;
  reports_.MarkRefused();
  Fail("", 0,
       "the fault " + FaultName(fault) +
           " cannot be injected, because the program defines malloc itself, as programs with "
           "clang's sanitizers do; build it without a sanitizer or with gcc's, or skip this test");
}

void Body::Inject(const char* function, Fault added, bool at_once) {
  const TestCall call;
  used_ = true;
  RefuseIfUninjectable(added);
  const size_t index = engine_.Faults().size();
  requested_nth_[index] = added.nth;
  if (index >= kMostFaults)
    FailForMisuse(function, "too many faults; a test can have at most 4,095");
  if (at_once && !NeedsNoRequest(RowOf(added.kind))) {
    FailForMisuse(function, FaultName(added) +
                                " cannot be injected immediately; expected service.process.kill, "
                                "service.process.restart or service.connection.close");
  }
  if (const auto done = engine_.AddFault(added, at_once); !done)
    FailForMisuse(function, done.error());
  added.optional = false;  // the plan in a report has only faults that were injected
  reports_.Note(CMAPSIM_NOTE_STEPS, RecordOf(added));
}

bool Body::WithholdsFault(size_t index, const Fault& fault) {
  const EngineScope harness;
  const UntimedCalls unnoticed;
  const LibraryDefect* const defect = CrashTriggeredBy(fault);
  if (defect == nullptr) return false;
  if (withheld_faults_.insert(index).second && !allows_unreached_faults_ &&
      !reports_.HasNote(CMAPSIM_NOTE_PROPERTY)) {
    std::fprintf(stderr, "cmapsim: note: the fault %s was not injected in %s: %s\n",
                 FaultName(fault).c_str(), defect->function.data(), defect->text.data());
  }
  return true;
}

void Body::ReportUnreached() {
  if (allows_unreached_faults_) return;
  const UntimedCalls unnoticed;
  std::vector<Fault> faults = engine_.Faults();  // the plan's come first
  const Plan& plan = plan_;
  if (faults.empty() && plan.steps.empty()) return;
  const std::vector<size_t> never = NeverInjected(engine_.Trace(), faults.size());
  std::vector<Fault> unreached;
  std::vector<Fault> injected;
  for (size_t i = plan.generated ? plan.faults.size() : 0; i < faults.size(); ++i) {
    if (faults[i].optional) continue;
    if (requested_nth_.contains(i)) faults[i].nth = requested_nth_[i];
    const bool is_reached = !std::ranges::binary_search(never, i) || withheld_faults_.contains(i);
    (is_reached ? injected : unreached).push_back(faults[i]);
  }
  if (reports_.HasNote(CMAPSIM_NOTE_PROPERTY))
    return reports_.Note(CMAPSIM_NOTE_UNREACHED, NoteOnUnreachedFaults(unreached, injected));
  // A test that has failed or was skipped may have returned early.
  const bool is_complete = reports_.empty();
  const std::string advice = " AllowUnreachedFaults(), or cmapsim_allow_unreached_faults() in C.";
  for (const Fault& fault : unreached) {
    const std::string text = "fault " + DescribeFault(fault) +
                             " was never injected: either the test did not reach the fault point, "
                             "or the fault would have had no effect";
    if (is_complete && fault.nth != 0) {
      reports_.Add(CMAPSIM_FAILED, "", 0, "The " + text + ". If that is intended, call" + advice);
    } else {
      std::fprintf(stderr, "cmapsim: note: the %s\n", text.c_str());
    }
  }
  if (!is_complete || plan.generated) return;
  const PlanService service =
      engine_.HasRealCorosync() ? PlanService::kRealOfProgram : PlanService::kSimulated;
  std::string missed;
  for (const std::string& step : ReviewSteps(plan, engine_.Trace(), service).missed)
    missed += "\n  " + step;
  if (missed.empty()) return;
  reports_.Add(CMAPSIM_FAILED, "", 0,
               "Part of the test's plan was not tested:" + missed +
                   "\nIf that is intended, mark each step `optional: true` or call" + advice);
}

void Body::UsePlan(const char* function_name, std::string_view text, std::string_view name) {
  const TestCall call;
  auto plan = ParsePlan(text, name);
  if (!plan) FailForMisuse(function_name, plan.error());
  const bool has_cluster = plan->cluster != PlannedCluster();
  if (has_cluster && std::exchange(has_given_cluster_, true) && plan->cluster != plan_.cluster)
    FailForMisuse(function_name, "the plan has a `cluster`, but the test has already chosen one");
  if (!has_cluster) plan->cluster = plan_.cluster;
  RequireStartOfTest(function_name, std::exchange(has_given_plan_, true) && *plan != plan_);
  if (*plan == plan_) return;  // the body has been started again for it
  for (const std::string& note : NotesOnKeyListing(text, name))
    std::fprintf(stderr, "cmapsim: note: %s\n", note.c_str());
  for (const Step& step : plan->steps) {
    if (!IsOtherStep(step) || step.op == Op::kInput) {
      FailForMisuse(function_name,
                    std::string(name) + ": step " + std::to_string(step.id) + " is " +
                        std::string(OpName(step.op)) +
                        ", which is not allowed in a test's plan; use only external steps, such as "
                        "a key change by a peer, and call libcmap from the test itself");
    }
  }
  for (const Fault& fault : plan->faults) RefuseIfUninjectable(fault);
  SwitchToPlan(function_name, std::string(name) + ": ", *std::move(plan));
}

void Body::RequireStartOfTest(const char* function_name, bool is_repeated) {
  if (is_repeated || used_ || engine_.HasConnected() || !engine_.IsProcessOfBody())
    FailForMisuse(function_name, "this function can be called only once, at the start of the test");
}

void Body::SwitchToPlan(const char* function_name, const std::string& origin, Plan plan) {
  if (const auto corosync = SetupFromEnvironment()) {
    if (const auto setup = SetupForPlan(*corosync, plan); !setup)
      FailForMisuse(function_name, origin + setup.error());
  } else if (const auto valid = model::CheckCluster(plan.cluster); !valid) {
    FailForMisuse(function_name, origin + valid.error());
  }
  if (has_cluster_of_command_ && !plan_.cluster.config.empty() && plan.cluster != plan_.cluster)
    FailForMisuse(function_name,
                  origin + "both the test and --config define the nodes; remove one");
  const bool needs_daemons = engine_.HasRealCorosync() && plan.cluster != plan_.cluster;
  const ErrorOr<bool> has_begun = needs_daemons ? ErrorOr<bool>(false) : engine_.BeginPlan(plan);
  if (!has_begun) FailForMisuse(function_name, has_begun.error());
  if (!*has_begun) {
    std::string bytes;
    EncodePlan(plan, bytes);
    if (!reports_.RequestRestartWithPlan(bytes))
      FailForMisuse(function_name, origin + "the plan is too large for a test");
    End("finished");
  }
  plan_ = std::move(plan);
  reports_.Note(CMAPSIM_NOTE_STEPS, RecordOf(plan_));
}

const char* Body::TraceText() {
  const TestCall call;
  trace_answer_ = engine_.Trace();
  return trace_answer_.c_str();
}

// Time -------------------------------------------------------------------------------------------

int64_t Body::Now() const { return engine_.Now(); }

void Body::Advance(int64_t duration_ns) {
  const TestCall call;
  used_ = true;
  if (duration_ns < 0) FailForMisuse("cmapsim_advance", "the duration is negative");
  engine_.Sleep(duration_ns);
}

void Body::After(int64_t delay_ns, void (*function)(void* context), void* context) {
  const TestCall call;
  used_ = true;
  if (delay_ns < 0) FailForMisuse("cmapsim_after", "the delay is negative");
  if (!engine_.CallLater(delay_ns, function, context))
    FailForMisuse("cmapsim_after", "cannot create a thread");
}

}  // namespace unit
}  // namespace cmapsim
