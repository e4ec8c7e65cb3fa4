// Implements engines/host_engine.h.
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <new>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/invariant.h"
#include "sim/core/text.h"
#include "sim/host/calls/call_watch.h"
#include "sim/host/calls/carry_out.h"
#include "sim/host/calls/exact_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/tasks/task_thread.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/rules.h"
#include "sim/service/cmap/store.h"
#include "sim/service/model/configured_keys.h"
#include "testing/unit/engines/host_engine.h"
#include "testing/unit/hosted/libcmap_calls.h"

namespace cmapsim {
inline namespace unit {
namespace {

// What the test program reads after the run's process has ended.
struct SharedRun {
  SharedState state;
  std::array<char, 128> lacking;
  std::array<char, 256> internal_error;
  std::array<char, size_t{64} << 20> trace;
};

constinit SharedRun* g_shared_run = nullptr;
constinit TestEngine::OriginRecorder g_record_origin = nullptr;

void RecordOriginOfTask(int task) { g_record_origin(Resource::kThread, task, "pthread_create"); }

[[noreturn]] void ExitForWorld(std::string_view lacking) {
  SetClient(Caller::kHarness);
  auto& text = g_shared_run->lacking;
  text[lacking.copy(text.data(), text.size() - 1)] = '\0';
  _exit(0);
}

void ExitWithInternalError(const char* message) {
  SetClient(Caller::kHarness);
  auto& text = g_shared_run->internal_error;
  std::string_view(message).copy(text.data(), text.size() - 1);
  _exit(2);
}

// The virtual host sees no allocations and no other processes. So it also counts fewer calls than a
// world for a signal that names no call.
void RequireExactFault(const Fault& fault) {
  const bool counts_all = fault.kind == FaultKind::kHostSignal && fault.call == LibcCall::kCount;
  if (Allocates(fault.call) || counts_all || fault.process != ProgramName())
    ExitForWorld("the fault " + FaultName(fault));
}

static_assert(kFirstVirtualDescriptor == Descriptors::kFirst);

class VirtualHostEngine final : public HostEngine {
 public:
  // Does once what each run would otherwise do after its fork.
  VirtualHostEngine() {
    host_.service().ServeOtherServices(&ExitForWorld);
    host_.service().BeginRun(plan_, keys_);
  }

  void Clear() override {
    trace_.Reset();
    g_shared_run->lacking[0] = '\0';
  }
  void Run(const std::function<void()>& client) override;
  std::string_view Lacking() override { return g_shared_run->lacking.data(); }
  std::string_view InternalError() override { return g_shared_run->internal_error.data(); }
  uint64_t CountCalls() override { return g_shared_run->state.calls; }
  void AllowDescriptor(int fd) override { host_.descriptors().NoteSystemCall(fd, true); }
  void CheckRead(int fd) override { RequireExactCall(host_, {SYS_read, {fd}}); }

  Caller& caller() override { return t_client; }
  const WrappedFunction* running_function() override { return t_running_call.function; }
  const CallWrapper& calls() override { return CallsOfCase(); }
  bool IsProcessOfBody() override { return true; }
  bool& keeps_turn() override { return host_.tasks().current().keeps_turn; }
  bool HasRealCorosync() override { return false; }
  bool HasConnected() override { return host_.injector().count(LibcCall::connect) > 0; }

  ErrorOr<bool> BeginPlan(const Plan& plan) override;
  std::string RequestStep(const Step& step) override;
  std::string Ask(int64_t question, const Step& step) override {
    host_.time().RunDueEvents();
    host_.time().Progress();
    return host_.service().AnswerQuestion(question, step);
  }
  std::vector<FirstKey> LastKeys() override;
  ErrorOr<void> AddFault(Fault fault, bool at_once) override;
  void WithholdFaultsIf(Injector::Filter withholds) override {
    host_.injector().WithholdIf(withholds);
  }
  std::vector<Fault> Faults() override { return plan_.faults; }
  std::string_view Trace() override {
    return {g_shared_run->trace.data(), g_shared_run->state.trace_size};
  }

  Nanos Now() override { return host_.Now(); }
  void Sleep(Nanos duration_ns) override {
    host_.Sleep(std::clamp<Nanos>(duration_ns, 0, kForever - 1 - Now()));
  }
  bool CallLater(Nanos delay_ns, void (*function)(void*), void* context) override;

  void WatchCreations(OriginRecorder record) override;
  bool IsOpen(int fd) override {
    return host_.descriptors().Find(fd) != nullptr || host_.descriptors().IsOwn(fd);
  }
  std::vector<int> OtherThreads() override;

  void NoteReturn() override { NoteEnding("finished"); }
  void NoteEnding(std::string_view ending) override;

 private:
  static Plan WithDefaults(Plan plan) {
    if (plan.horizon_ns <= 0) plan.horizon_ns = kHorizonOfTests;
    plan.clock_reading_ns = plan.clock_reading_ns.value_or(kCallTimeOfTests);
    return plan;
  }
  void InheritSignals();
  void InheritRandomState();
  void SetWallClock() { host_.time().JumpRealtime(kEpochOfTests - kRealtimeStart); }
  [[nodiscard]] std::string ValueOfKey(const std::string& key);

  Plan plan_ = WithDefaults({});
  cmap::KeyTable keys_ = cmap::FirstKeysOf(plan_);
  TraceWriter trace_{&g_shared_run->state, g_shared_run->trace.data(), g_shared_run->trace.size()};
  VirtualHost host_{
      trace_,
      &g_shared_run->state,
      ClientCode::kFuzzTarget,
      {.lacks = &ExitForWorld, .must_be_exact = true, .has_started = &RecordOriginOfTask}};
  std::deque<Step> postponed_;
  std::deque<TaskThread> later_threads_;
  std::set<int> later_tasks_;
};

void VirtualHostEngine::Run(const std::function<void()>& client) {
  if (!WatchThisThread(ClientCode::kFuzzTarget))
    ExitForWorld("system call interception, which requires Linux 5.11");
  g_on_internal_error = &ExitWithInternalError;
  AllowDescriptor(STDIN_FILENO);  // libqb closes it if it cannot make its socket
  CallsOfCase().BeginRun(trace_);
  host_.Run(plan_, keys_, TraceLevel::kHost, [&] {
    InheritSignals();
    InheritRandomState();
    SetWallClock();
    client();
  });
}

// As after any fork, the body has the handlers and the mask of the test program.
void VirtualHostEngine::InheritSignals() {
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    struct sigaction action = {};
    if (signal != SIGSYS && Real().sigaction(signal, nullptr, &action) == 0)
      host_.signals().SetAction(signal, action);
  }
  sigset_t blocked;
  Real().sigprocmask(SIG_BLOCK, nullptr, &blocked);
  host_.tasks().current().blocked_signals = MaskOf(blocked);
}

// Lets rand(3) continue the sequence of the test program, as it does in a world.
void VirtualHostEngine::InheritRandomState() {
  const HarnessScope harness;
  SeedRandom(host_, 1);
  auto& [data, state] = *host_.seeded_random();
  // The C library reveals its state only when it gets another one.
  setstate_r(setstate(reinterpret_cast<char*>(state.data())), &data);
}

ErrorOr<bool> VirtualHostEngine::BeginPlan(const Plan& plan) {
  if (host_.tasks().several() || Now() > kMicrosecond || host_.descriptors().open_count() > 0)
    ExitForWorld("loading a plan after the start of the test");
  std::ranges::for_each(plan.faults, &RequireExactFault);
  plan_ = WithDefaults(plan);
  keys_ = model::FirstKeysWithCluster(plan_);
  host_.client_random() = Random(plan_.seed);
  host_.injector().BeginRun(plan_);
  host_.time().BeginRun(plan_);
  SetWallClock();
  host_.waits().BeginRun(plan_);
  host_.service().BeginRun(plan_, keys_);
  CallsOfCase().SkipNumbers(std::ssize(plan_.steps));
  for (const Step& step : plan_.steps) host_.OtherStep(step);
  return true;
}

std::string VirtualHostEngine::ValueOfKey(const std::string& key) {
  std::string answer = "CS_ERR_NOT_EXIST";
  const auto take = [&](std::string_view name, const cmap::ValueView& value) {
    if (name == key) answer = "CS_OK " + FormatValue(cmap::OfMap(value));
  };
  const cmap::Service& maps = host_.service().maps();
  if (MapOfKey(key) != kIcmap) {
    maps.ForEachKey(MapOfKey(key), take);
  } else if (const auto value = maps.Peek(key)) {
    take(key, *value);
  }
  return answer;
}

std::string VirtualHostEngine::RequestStep(const Step& step) {
  VirtualService& service = host_.service();
  host_.time().RunDueEvents();
  host_.time().Progress();
  host_.time().Expect(Now());
  std::string answer = !service.alive() ? "dead" : service.stopped() ? "stopped" : "";
  if (step.op == Op::kGet && step.by == Actor::kClient) {
    if (answer.empty()) answer = ValueOfKey(*step.key);
  } else if (step.op == Op::kService) {
    host_.CarryOut(step);
    answer = "CS_OK";
  } else if (service.stopped()) {
    // A postponed step would be lost if the service died, which the other nodes would survive.
    if (service.OutlivesProcess(step)) ExitForWorld("a change of the cluster during a pause");
    host_.OtherStep(postponed_.emplace_back(step));
  } else {
    const std::string result = CsErrorName(static_cast<int64_t>(service.CarryOut(step)));
    trace_.BeginLine(Now(), '@').Int(step.id).Word(OpName(step.op)).Word(result).End();
    if (answer.empty() || service.OutlivesProcess(step)) answer = result;
  }
  return answer;
}

std::vector<FirstKey> VirtualHostEngine::LastKeys() {
  std::vector<FirstKey> keys;
  host_.service().maps().ForEachKey(kIcmap, [&](std::string_view key, const auto& value) {
    keys.push_back({std::string(key), cmap::OfMap(value)});
  });
  return keys;
}

ErrorOr<void> VirtualHostEngine::AddFault(Fault fault, bool at_once) {
  RequireExactFault(fault);
  VirtualService& service = host_.service();
  host_.time().RunDueEvents();
  const FaultRow& row = RowOf(fault.kind);
  if (fault.nth > 0 && !row.OfLibcmap())  // those have counts of their own
    fault.nth += row.OfHost() ? host_.injector().Occurred(fault) : service.counts().Of(row.counts);
  plan_.faults.push_back(fault);
  host_.injector().BeginAddedFaults();
  if (at_once && !service.stopped()) service.CountRequestAtOnce();
  return {};
}

bool VirtualHostEngine::CallLater(Nanos delay_ns, void (*function)(void*), void* context) {
  // Unlike VirtualHost::StartThread, this goes through the pthread_create of a sanitizer.
  TaskThread& thread = later_threads_.emplace_back();
  if (!thread.Start()) return false;
  ClientThread& task = host_.StartThreadOn(thread, [=, this, begin_ns = Now()] {
    WatchThisThread(ClientCode::kFuzzTarget);
    Sleep(delay_ns - (Now() - begin_ns));
    SetClient(Caller::kClient);
    function(context);
    SetClient(Caller::kHarness);
  });
  later_tasks_.insert(task.number);
  return true;
}

// The names of the calls do not matter, because a world repeats a failed case for its report.
void VirtualHostEngine::WatchCreations(OriginRecorder record) {
  g_record_origin = record;
  host_.descriptors().AfterOpen([](int fd) { g_record_origin(Resource::kDescriptor, fd, "open"); });
}

std::vector<int> VirtualHostEngine::OtherThreads() {
  std::vector<int> numbers;
  for (const auto& task : host_.tasks().all()) {
    if (task->number != 0 && !task->finished && !later_tasks_.contains(task->number))
      numbers.push_back(task->number);
  }
  return numbers;
}

void VirtualHostEngine::NoteEnding(std::string_view ending) {
  // Flush as the client, because writing to a file of the test program needs a world.
  host_.tasks().current().keeps_turn = true;
  SetClient(Caller::kClient);
  std::fflush(nullptr);
  SetClient(Caller::kHarness);
  trace_.BeginLast(Now(), '=').Word(ending).EndLast();
}

}  // namespace
}  // namespace unit
}  // namespace cmapsim

// Returns null if there is no memory.
extern "C" cmapsim::HostEngine* cmapsim_make_host_engine() {
  using namespace cmapsim;  // NOLINT(google-build-using-namespace)
  void* const memory = mmap(nullptr, sizeof(SharedRun), PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) return nullptr;
  g_shared_run = static_cast<SharedRun*>(memory);
  return new VirtualHostEngine;
}
