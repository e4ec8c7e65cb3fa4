#include "sim/preload/guest/guest_case.h"

#include <poll.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <memory>
#include <utility>

#include "sim/injection/counted/counting.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan_codec.h"
#include "sim/preload/guest/guest_client.h"
#include "sim/preload/guest/service_requests.h"
#include "sim/preload/world_program.h"
#include "sim/world/child_host.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/world.h"

namespace cmapsim {
inline namespace preload {
namespace {

// This is twice the limit of the virtual host, because a world counts both a call of the C library
// and its system call.
constexpr uint64_t kIdleCalls = 100'000;
// The limit of calls for a short plan, which only an endless loop reaches. A long plan may rightly
// need as many calls, and so has no limit.
constexpr uint64_t kStillCalls = 400'000;
constexpr size_t kStepsOfLongPlan = 500;
constexpr uint64_t kMostPrinted = uint64_t{64} << 20;

struct CaseWorker {
  const MessageChannel& command;
  char* mapping;  // of the command's trace
  WorldFiles files;
};

ErrorOr<std::unique_ptr<World>> BeginWorld(const CaseWorker& worker, const Plan& plan,
                                           TraceLevel level) {
  // Give the service no steps, because the client requests each step when it reaches it.
  Plan of_service = plan;
  of_service.steps.clear();
  of_service.tasks.clear();
  const WorldSpec spec = {
      .entry = AdoptEntry{.is_plan_client = true, .call_ns = plan.clock_reading_ns.value_or(0)},
      .variables = {"LC_ALL=C", "TZ=UTC"},
      .files = {.changes = FileSpec::kPrivate},
      .bounds = {.until_ns = plan.horizon_ns > 0 ? plan.horizon_ns : kDefaultHorizon,
                 .call_limit = plan.steps.size() < kStepsOfLongPlan ? kStillCalls : 0,
                 .cpu_limit_ns = 2 * kSecond,
                 .output_limit = kMostPrinted,
                 .idle_limit = kIdleCalls},
      .recording = {.traces = level == TraceLevel::kHost}};
  return World::Start(ChildHost::WithKeeper(worker.files), spec, std::cref(of_service));
}

// Copies the trace to the command. If it is too long, the lines before its ending are cut.
void CopyTraceToCommand(std::string_view trace, char* mapping) {
  const size_t ending = trace.rfind('\n', trace.size() - 2) + 1;
  const std::string_view last = trace.substr(ending);
  const size_t capacity = kTraceTextCapacity - last.size();
  size_t size = ending <= capacity ? ending : trace.rfind('\n', capacity - 1) + 1;
  trace.copy(mapping + kTraceTextOffset, size);
  size += last.copy(mapping + kTraceTextOffset + size, last.size());
  reinterpret_cast<SharedState*>(mapping)->trace_size.store(size, std::memory_order_release);
}

// While it exists, this thread waits for the plan: others may run, and so may handlers of signals.
class Waiting {
 public:
  // If the wait never ends, the trace's ending says that the thread is blocked in `call`.
  explicit Waiting(LibcCall call) : me_(RunningThread()) {
    me_.keeps_turn = false;
    me_.libc_call = static_cast<int>(call) + 1;
  }
  ~Waiting() {
    SetClient(Caller::kHarness);  // a handler ends as client code
    me_.keeps_turn = true;
    me_.libc_call = 0;
  }
  Waiting(const Waiting&) = delete;
  Waiting& operator=(const Waiting&) = delete;

 private:
  Thread& me_;
};

void SetUpWatchedProcess(const OwnSignals& own) {
  RestoreSettings();
  // Start with another locale, so that it shows if a library sets "C" or the environment's locale.
  if (own.has_alarm) std::setlocale(LC_ALL, "C.UTF-8");
  // In that locale the first strerror(3) looks for translations, and keeps blocks that would count
  // as a leak of the library.
  [[maybe_unused]] const char* const volatile text = std::strerror(ENOMEM);
  for (const int signal : own.handled) sigaction(signal, &own.action, nullptr);
  pthread_sigmask(SIG_BLOCK, &own.blocked, nullptr);
  constexpr unsigned kSecondsOfYears = 400'000'000;  // no plan takes so long
  if (own.has_alarm) alarm(kSecondsOfYears);
}

// Returns true in a new process. In this one it returns false when the command has its answer.
bool ForkForCase(const CaseWorker& worker, const Plan& plan, TraceLevel level) {
  auto& shared = *reinterpret_cast<SharedState*>(worker.mapping);
  auto world = BeginWorld(worker, plan, level);
  const auto prepare = [] {
    close(kWorkerControlFd);
    rlimit descriptors = {};  // a plan may have a thousand connections
    getrlimit(RLIMIT_NOFILE, &descriptors);
    descriptors.rlim_cur = descriptors.rlim_max;
    setrlimit(RLIMIT_NOFILE, &descriptors);
  };
  const auto child = world ? (*world)->Fork(prepare) : Error(world.error());
  if (child == 0) {
    static_cast<void>(world->release());  // its destructor would make calls in the world
    return true;
  }
  // The world detects hangs. Keep the count of calls rising, or the command would report one.
  const auto lives = [&](std::string_view /*trace*/) { return ++shared.calls != 0; };
  const auto end = child ? (*world)->Run(lives) : Error(child.error());
  if (end) {
    CopyTraceToCommand(end->trace, worker.mapping);
    shared.calls = (*world)->shared().calls.load();
  }
  // If the case died of SIGKILL, die of it too, so that the command checks whether the signal came
  // from outside (RunUnlessKilled).
  if (end && end->ending.signal == SIGKILL) raise(SIGKILL);
  static_cast<void>(worker.command.Send(end ? "D" : "E" + end.error()));
  return false;
}

}  // namespace

Plan ServeCases(const std::string& root, std::string_view preload, const std::string& information) {
  const auto& command = *new MessageChannel(kWorkerControlFd);  // never closed by its destructor
  void* const mapping =
      mmap(nullptr, kTraceFileSize, PROT_READ | PROT_WRITE, MAP_SHARED, kWorkerTraceFd, 0);
  const bool has_trace = mapping != MAP_FAILED;
  const std::string greeting =
      has_trace ? "R" + information
                : "Ethe driver closed the file descriptor that cmapsim uses for the trace";
  if (!command.Send(greeting) || !has_trace) _exit(2);
  const CaseWorker worker = {command, static_cast<char*>(mapping),
                             WorldFiles{.preload = std::string(preload)}.Below(root)};
  for (std::string message;;) {
    RunRequest request = {};
    if (!command.Receive(message) || message.size() < sizeof request) _exit(0);
    std::memcpy(&request, message.data(), sizeof request);
    auto plan = DecodePlan(std::string_view(message).substr(sizeof request));
    if (!plan) {
      static_cast<void>(command.Send(
          "Ecannot decode the plan: the cmapsim command and its worker are from different builds"));
    } else if (ForkForCase(worker, *plan, static_cast<TraceLevel>(request.level))) {
      return std::move(*plan);
    }
  }
}

GuestCase::GuestCase(const Plan& plan) : plan_(plan) {
  TheInit().program_start = TheClock().now;
  CountCalls();
  LeaveClient();
}

void GuestCase::Run(const CmapApi& api, bool counts_blocks) {
  ClientTask task(api, *this, g_world_client->trace);
  g_marks_client_blocks = counts_blocks;
  const int64_t blocks = g_program_blocks;
  if (plan_.watch_process && !api.is_driver) SetUpWatchedProcess(OwnSignals(plan_));
  task.Run(plan_);
  if (TheConfig().traces)
    NoteLeft(counts_blocks ? std::optional(g_program_blocks - blocks) : std::nullopt);
  End("finished");
}

void GuestCase::End(std::string_view ending) {
  SetClient(Caller::kHarness);
  NoteEnding(ending);
  std::fflush(stderr);
  _exit(0);
}

// The trace is brought up to date here, because the client asks for the time before each line.
Nanos GuestCase::Now() {
  g_world_client->trace.Follow();
  if (g_world_client->trace.full()) CallKernel(kTraceIsFull);
  return TheClock().now - TheInit().program_start;
}

void GuestCase::EnterClient() {
  ExpectWait(0);
  Thread& me = RunningThread();
  me.work.NoteData();
  me.keeps_turn = false;
  SetClient(Caller::kClient);
}

void GuestCase::LeaveClient() {
  SetClient(Caller::kHarness);
  if (!IsMainProcessOfProgram()) _exit(0);  // this process is a child that client code has forked
  ExpectWait(0);
  RunningThread().keeps_turn = true;  // no other thread may run while this one writes trace lines
}

void GuestCase::OtherStep(const Step& step) {
  const Waiting waiting(LibcCall::recv);
  RunningThread().work.NoteData();
  ExpectWait(step.after_ns.value_or(0) + (step.op == Op::kSync ? step.duration_ns : 0));
  static_cast<void>(RequestStep(step));  // the service writes the result into the trace
}

void GuestCase::Sleep(Nanos duration_ns) {
  const Waiting waiting(LibcCall::nanosleep);
  SleepInWorld(duration_ns);
}

int GuestCase::Poll(struct pollfd* fds, int count, Nanos timeout_ns) {
  const Waiting waiting(LibcCall::poll);
  ExpectWait(std::max<Nanos>(timeout_ns, 0));
  const timespec timeout = ToTimespec(timeout_ns);
  return Real().ppoll(fds, static_cast<nfds_t>(count), timeout_ns < 0 ? nullptr : &timeout,
                      nullptr);
}

bool GuestCase::StartTask(int32_t number, std::function<void()> body) {
  const auto [at, is_new] = tasks_.try_emplace(number);
  if (!is_new) return false;
  Task& task = at->second;
  task.body = [this, &task, steps = std::move(body)] {
    LeaveClient();
    steps();
    task.ended = true;
    Real().pthread_cond_broadcast(&task_ended_);
  };
  const auto run = [](void* given) -> void* {
    static_cast<Task*>(given)->body();
    return nullptr;
  };
  // Threads that client code starts get numbers above those of the plan.
  int32_t last = g_world_client->last_task;
  for (const auto& each : plan_.tasks) last = std::max(last, each.task);
  g_world_client->last_task = number - 1;
  const int error = StartInWorld(&task.thread, nullptr, run, &task);
  g_world_client->last_task = last;
  LeaveClient();
  if (error != 0) End("limit processes");
  return true;
}

bool GuestCase::JoinTask(int32_t number) {
  const auto found = tasks_.find(number);
  if (found == tasks_.end()) return false;
  // Wait for the flag `ended`, not in pthread_join, because several tasks may join the same task.
  const Waiting waiting(LibcCall::pthread_join);
  Real().pthread_mutex_lock(&mutex_);
  while (!found->second.ended) Real().pthread_cond_wait(&task_ended_, &mutex_);
  Real().pthread_mutex_unlock(&mutex_);
  return true;
}

int32_t GuestCase::RunningTask() { return RunningThread().task; }

std::optional<MemoryInUse> GuestCase::LiveMemory() {
  return MemoryInUse{"blocks", g_program_blocks};
}

RestPeriod GuestCase::RestNeeded() {
  const bool has_threads = TheProgram().counts[static_cast<size_t>(LibcCall::pthread_create)] > 0;
  return {has_threads ? kVirtualRest : 0, g_world_client->of_first.recovered_ns()};
}

}  // namespace preload
}  // namespace cmapsim
