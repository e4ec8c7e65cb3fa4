#include "testing/unit/engines/world_engine.h"

#include <fcntl.h>
#include <pthread.h>

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/preload/guest/guest_client.h"
#include "sim/preload/guest/service_requests.h"
#include "sim/preload/world_program.h"
#include "sim/runtime/calls/wrapper.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/kernel/shared/record.h"
#include "testing/unit/leaks/world_origins.h"
#include "testing/unit/sanitizers.h"

namespace cmapsim {
inline namespace unit {
namespace {

struct Later {
  Nanos due_ns;
  void (*function)(void* context);
  void* context;
};

void* RunLater(void* given) {
  SetClient(Caller::kHarness);
  const Later later = *std::unique_ptr<Later>(static_cast<Later*>(given));
  SleepInWorld(later.due_ns - TheClock().now);
  MarkTestThread();
  SetClient(Caller::kClient);
  later.function(later.context);
  SetClient(Caller::kHarness);
  SynchronizeTestThread();
  return nullptr;
}

// A real corosync gets all of this only when its world starts.
bool ConcernsService(const Plan& plan) {
  return plan.transport != Plan().transport || plan.keys || !plan.added_keys.empty() ||
         !plan.removed_keys.empty() || !plan.steps.empty() || !plan.faults.empty();
}

// Gives the kernel and this process what World::Load and CountCalls take from a plan.
void LoadPlanIntoWorld(const Plan& plan) {
  if (plan.horizon_ns > 0) TheScheduler().until = plan.horizon_ns;
  TheScheduler().random = plan.seed;
  TheProgram().call_cost = plan.clock_reading_ns.value_or(TheProgram().call_cost);
  TheProgram().next_call += std::ssize(plan.steps);
  WorldClient& client = *g_world_client;
  client.plan = FaultsOf(TheMemory());
  client.faults_size = TheScenario().faults_size;
  client.of_first.BeginRun(client.plan);
  client.of_program.BeginRun(client.plan, client.program.name);
  ScheduleTurns(plan);
}

class WorldEngine final : public TestEngine {
 public:
  ~WorldEngine() override { g_world_client = nullptr; }

  Caller& caller() override { return t_client; }
  const WrappedFunction* running_function() override { return t_running_call.function; }
  const CallWrapper& calls() override { return TheCallWrapper(); }
  bool& keeps_turn() override { return t_ignores_schedule; }
  bool IsProcessOfBody() override { return IsMainProcessOfProgram(); }
  bool HasRealCorosync() override { return HasCorosync(); }
  bool HasConnected() override { return g_world_client->program.is_client; }

  ErrorOr<bool> BeginPlan(const Plan& plan) override {
    if (HasCorosync() && ConcernsService(plan)) return false;
    const UntimedCalls unnoticed;
    return PutPlan(plan, TheMemory())
        .and_then([&] {
          LoadPlanIntoWorld(plan);
          return HasCorosync() ? ErrorOr<void>() : RestartServiceWith(plan);
        })
        .map([] { return true; });
  }
  std::string RequestStep(const Step& step) override { return preload::RequestStep(step); }
  std::string Ask(int64_t question, const Step& step) override {
    return RequestSteps({step}, question);
  }
  std::vector<FirstKey> LastKeys() override { return preload::LastKeys(); }
  ErrorOr<void> AddFault(Fault fault, bool at_once) override {
    // The service adds the earlier occurrences to its own faults.
    if (fault.nth > 0 && RowOf(fault.kind).OfHost()) fault.nth += OccurredInWorld(fault);
    // The short horizon of the real corosync must not end the wait for a delayed reply.
    if (HasCorosync() && fault.kind != FaultKind::kHostClockJump)
      TheScheduler().until += std::min(fault.delay_ns, kNever - TheScheduler().until);
    return preload::AddFault(fault, at_once);
  }
  void WithholdFaultsIf(Injector::Filter withholds) override {
    g_world_client->of_first.WithholdIf(withholds);
    g_world_client->of_program.WithholdIf(withholds);
  }
  std::vector<Fault> Faults() override { return FaultsOf(TheMemory()).faults; }
  std::string_view Trace() override { return TraceOf(TheMemory()); }

  Nanos Now() override { return TheClock().now - TheInit().program_start; }
  void Sleep(Nanos duration_ns) override { SleepInWorld(duration_ns); }
  bool CallLater(Nanos delay_ns, void (*function)(void*), void* context) override {
    ExpectWait(delay_ns);
    pthread_t thread = {};
    auto* const later = new Later{TheClock().now + delay_ns, function, context};
    // A sanitizer must know the thread, so the call goes through its pthread_create.
    const int error = StartInWorld(&thread, nullptr, &RunLater, later, &pthread_create);
    SetClient(Caller::kHarness);
    if (error != 0) return false;
    later_.insert(TheProcesses().last_number);
    pthread_detach(thread);
    return true;
  }

  void WatchCreations(OriginRecorder /*record*/) override { WatchCreatingSystemCalls(); }
  bool IsOpen(int fd) override { return Real().fcntl(fd, F_GETFD) >= 0; }
  std::vector<int> OtherThreads() override {
    const Thread& me = RunningThread();
    std::vector<int> numbers;
    for (const Thread& thread : UsedThreads()) {
      if (thread.state != State::kFree && thread.process == me.process && &thread != &me &&
          !later_.contains(thread.number))
        numbers.push_back(thread.number);
    }
    return numbers;
  }

  void NoteReturn() override {
    NoteLeft(0);
    NoteEnding("finished");
  }
  void NoteEnding(std::string_view ending) override { preload::NoteEnding(ending); }

 private:
  std::set<int> later_;  // the numbers of the threads of CallLater
};

}  // namespace

std::unique_ptr<TestEngine> MakeWorldEngine(bool is_forked) {
  CountCalls();
  SetClient(Caller::kHarness);
  if (!is_forked) {
    TheCallWrapper().Reset();
    void (*const trap)(int) = [](int signal) {
      if (signal == kCloseSignal) TrapIntoDebugger();
      Real().raise(signal);
    };
    RunningThread().exit_handler = reinterpret_cast<uint64_t>(trap);
  }
  return std::make_unique<WorldEngine>();
}

}  // namespace unit
}  // namespace cmapsim
