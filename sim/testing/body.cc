#include "sim/testing/body.h"

#include <cxxabi.h>
#include <pthread.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <utility>

#include "sim/calls/counted/real_calls.h"
#include "sim/calls/counted/world_client.h"
#include "sim/init/service/corosync_state.h"
#include "sim/kernel/shared/record.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/process/guest/guest_client.h"
#include "sim/process/guest/service_requests.h"
#include "sim/process/world_program.h"

namespace cmapsim {
inline namespace testing {
namespace {

Body* g_current = nullptr;

constexpr size_t kMostFaults = 4095;

// A debugger stops here, with the body's frames below.
void Trap() { __asm__ volatile("int3"); }

struct Later {
  Nanos due_ns;
  void (*function)(void* context);
  void* context;
};

void* RunLater(void* given) {
  SetClient(Caller::kHarness);
  const Later later = *std::unique_ptr<Later>(static_cast<Later*>(given));
  SleepInWorld(later.due_ns - TheClock().now);
  SetClient(Caller::kClient);
  later.function(later.context);
  SetClient(Caller::kHarness);
  return nullptr;
}

}  // namespace

Body* Body::Current() { return g_current; }

Body::~Body() {
  g_current = nullptr;
  g_world_client = nullptr;
}

void Body::Run(void (*body)(void* context), void* context) {
  g_current = this;
  body_frame_ = reinterpret_cast<uintptr_t>(__builtin_frame_address(0));
  CountCalls();
  SetClient(Caller::kHarness);
  // Registered last, this handler ends the process before the test program's own exit handlers run.
  on_exit(
      [](int status, void* /*unused*/) {
        if (g_current != nullptr) g_current->EndProcess(status);
      },
      nullptr);
  if (!forked()) {
    void (*const trap)(int) = [](int signal) {
      if (signal == kCloseSignal) Trap();
      Real().raise(signal);
    };
    RunningThread().exit_handler = reinterpret_cast<uint64_t>(trap);
  }
  SetClient(Caller::kClient);
  try {
    body(context);
  } catch (abi::__forced_unwind&) {  // pthread_exit(3)
    End("exit pthread_exit");
  }
  SetClient(Caller::kHarness);
  if (!IsFirstProcess()) {
    reports_.NoteCopy();
    _exit(0);
  }
  if (!reports_.allows_leaks() && reports_.empty()) CheckLeaks();
  NoteLeft(0);
  NoteEnding("finished");
}

// Finds leaks that the last lines of the trace do not show.
void Body::CheckLeaks() {
  const Thread& me = RunningThread();
  const auto threads = std::ranges::count_if(UsedThreads(), [&](const Thread& thread) {
    return thread.state != State::kFree && thread.process == me.process && &thread != &me &&
           !later_.contains(thread.number);
  });
  if (threads > 0) {
    reports_.Add(CMAPSIM_FAILED, "", 0,
                 "the body left " + std::to_string(threads) +
                     (threads == 1 ? " thread" : " threads") +
                     " running; join them, or call cmapsim_allow_leaks");
  }
  // Ask the world as well as waitid: a script may leave a process that is no child of the body.
  const bool runs = std::ranges::any_of(UsedThreads(), [&](const Thread& thread) {
    return thread.state != State::kFree && thread.of_program && thread.process != me.process;
  });
  // Without a fork the test program has other children too, so only one that has ended counts.
  siginfo_t child = {};
  const bool has_child = waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0 &&
                         (forked() || child.si_pid != 0);
  if (runs || has_child) {
    reports_.Add(CMAPSIM_FAILED, "", 0,
                 "the body started a process and did not wait for its end; end it by _exit(2) and "
                 "call waitpid(2), or call cmapsim_allow_leaks");
  }
}

// Ends of a body other than a return -------------------------------------------------------------

bool Body::Leaves(uintptr_t stack) const {
  // Only the body's own thread can be compared: the stacks of others may be anywhere.
  return IsFirstProcess() && RunningThread().task == 0 && stack > body_frame_;
}

void Body::End(std::string_view ending) {
  SetClient(Caller::kHarness);
  if (IsFirstProcess()) NoteEnding(ending);
  EndProcess(IsFirstProcess() ? 0 : 1);
}

void Body::EndProcess(int status) const {
  SetClient(Caller::kHarness);
  std::fflush(nullptr);
  if (!forked() && IsFirstProcess()) Trap();
  _exit(status);
  __builtin_unreachable();
}

void Body::Fail(std::string_view file, int line, std::string_view message) {
  SetClient(Caller::kHarness);
  reports_.Add(CMAPSIM_FATAL, file, line, message);
  if (!forked()) std::fprintf(stderr, "%.*s\n", static_cast<int>(message.size()), message.data());
  End("finished");
}

void Body::Misuse(const char* asker, const std::string& problem) {
  Fail("", 0, std::string(asker) + ": " + problem);
}

void Body::Report(cmapsim_kind kind, std::string_view file, int line, std::string_view message) {
  const AsHarness harness;
  reports_.Add(kind, file, line, message);
}

// The service ------------------------------------------------------------------------------------

std::string Body::Tell(Step step) {
  used_ = true;
  step.id = static_cast<int32_t>(plan_.plan.steps.size()) + steps_++;
  return RequestStep(step);
}

void Body::Change(const char* asker, const std::string& key, const Value* value) {
  Step step;
  step.op = value != nullptr ? Op::kSet : Op::kDelete;
  step.by = Actor::kService;
  step.key = key;
  step.map = MapOfKey(key);
  if (value != nullptr) step.value = *value;
  if (HasCorosync() && step.map != kIcmap) {
    Misuse(asker, key + ": only the simulated service can change statistics");
  }
  const std::string answer = Tell(std::move(step));
  if (answer == "CS_OK") return;
  if (answer == "dead") {
    Misuse(asker,
           "the service is not running, and a map has no other owner; call cmapsim_start first");
  }
  if (answer == "stopped") {
    Misuse(asker, "the service is stopped and cannot change its map; call cmapsim_continue first");
  }
  if (answer == "CS_ERR_ACCESS" && HasCorosync()) {
    Misuse(asker, key + ": is read-only in the real corosync; expected it in --config");
  }
  Misuse(asker, key + ": " + (answer == "CS_ERR_NOT_EXIST" ? "there is no such key" : answer));
}

void Body::Set(const char* asker, const char* key, const Value& value) {
  const AsHarness harness;
  Change(asker, key, &value);
}

void Body::Delete(const char* key) {
  const AsHarness harness;
  Change("cmapsim_delete", key, nullptr);
}

const char* Body::Get(const char* key) {
  const AsHarness harness;
  used_ = true;
  Step step;
  step.op = Op::kGet;
  step.key = key;
  if (HasCorosync() && MapOfKey(*step.key) != kIcmap) {
    Misuse("cmapsim_get", *step.key + ": beside the real corosync, read statistics with libcmap");
  }
  answer_ = RequestStep(step);
  constexpr std::string_view kFound = "CS_OK ";
  if (answer_.starts_with(kFound)) return answer_.c_str() + kFound.size();
  if (answer_ == "CS_ERR_NOT_EXIST") return nullptr;
  if (answer_ != "dead" && answer_ != "stopped") Misuse("cmapsim_get", *step.key + ": " + answer_);
  if (HasCorosync()) {
    Misuse("cmapsim_get", "the real corosync is " + answer_ + ", and only it has the keys; call " +
                              (answer_ == "dead" ? "cmapsim_start" : "cmapsim_continue") +
                              " first");
  }
  for (const FirstKey& last : LastKeys()) {
    if (last.key == key) return (answer_ = FormatValue(last.value)).c_str();
  }
  return nullptr;
}

void Body::Act(ServiceAction action) {
  const AsHarness harness;
  Step step;
  step.op = Op::kService;
  step.action = action;
  const std::string answer = Tell(std::move(step));
  if (answer != "CS_OK") Misuse("the service's process", answer);
}

// Faults and plans -------------------------------------------------------------------------------

void Body::Inject(const char* fault, int64_t nth) {
  const AsHarness harness;
  used_ = true;
  if (nth < 0)
    Misuse("cmapsim_inject", "nth is " + std::to_string(nth) + "; expected 1 or more, or 0");
  const auto parsed = ParsePlan(
      "cmapsim: 1\nfaults:\n- {nth: " + std::to_string(nth) + ", fault: " + fault + "}\n", "fault");
  // Drop the position: the user has not written this plan.
  if (!parsed) Misuse("cmapsim_inject", parsed.error().substr(parsed.error().find(": ") + 2));
  if (FaultsOf(TheMemory()).faults.size() >= kMostFaults)
    Misuse("cmapsim_inject", "a test has at most 4,095 faults");
  Fault added = parsed->faults.front();
  // Count from now on, not from the start of the body. The service does that itself.
  if (added.nth > 0 && RowOf(added.kind).OfHost()) added.nth += OccurredInWorld(added);
  if (const auto done = AddFault(added); !done) Misuse("cmapsim_inject", done.error());
}

void Body::UsePlan(const char* asker, std::string_view text, std::string_view name) {
  const AsHarness harness;
  if (plan_.text == text && !text.empty() && !used_) return;  // it has begun again, with this plan
  if (used_ || !plan_.text.empty() || g_world_client->program.is_client || !IsFirstProcess()) {
    Misuse(asker, "call it before everything else in the body, and once");
  }
  auto plan = ParsePlan(text, name);
  if (!plan) Misuse(asker, plan.error());
  for (const Step& step : plan->steps) {
    if (!IsOtherStep(step) || step.op == Op::kInput) {
      Misuse(asker, std::string(name) + ": step " + std::to_string(step.id) + " is " +
                        std::string(OpName(step.op)) +
                        "; expected steps of others alone, because the client is the test");
    }
    if (HasCorosync() &&
        (step.op == Op::kReload || step.op == Op::kInitializeMap || step.map != kIcmap)) {
      Misuse(asker, std::string(name) + ": step " + std::to_string(step.id) +
                        " needs the simulated service; leave --corosync out");
    }
  }
  reports_.AskForPlan(text);
  if (!forked()) again_();
  End("finished");
}

const char* Body::TraceText() {
  const AsHarness harness;
  trace_answer_ = TraceOf(TheMemory());
  return trace_answer_.c_str();
}

// Time -------------------------------------------------------------------------------------------

int64_t Body::Now() const { return TheClock().now - TheInit().program_start; }

void Body::Advance(int64_t duration_ns) {
  const AsHarness harness;
  used_ = true;
  if (duration_ns < 0) Misuse("cmapsim_advance", "time does not go back");
  SleepInWorld(duration_ns);
}

void Body::After(int64_t delay_ns, void (*function)(void* context), void* context) {
  const AsHarness harness;
  used_ = true;
  if (delay_ns < 0) Misuse("cmapsim_after", "time does not go back");
  ExpectWait(delay_ns);
  pthread_t thread = {};
  auto* const later = new Later{TheClock().now + delay_ns, function, context};
  const int error = StartInWorld(&thread, nullptr, &RunLater, later);
  SetClient(Caller::kHarness);
  if (error != 0) Misuse("cmapsim_after", "the machine has no more threads");
  later_.insert(TheProcesses().last_number);
  pthread_detach(thread);
}

}  // namespace testing
}  // namespace cmapsim
