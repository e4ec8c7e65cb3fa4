// The virtual host: the machine that client code believes it runs on.
//
//   VirtualHost host(trace, shared);
//   host.Run(plan, keys, TraceLevel::kHost, [&] { task.Run(plan); });   // returns for every ending
//
// It puts the parts together, and begins and ends runs. While client code runs (between EnterClient
// and LeaveClient), the interposed calls (interposed.inc) find the parts here:
//   time()         virtual time and its events
//   waits()        every wait, and which of the tasks() runs
//   delivery()     sends and handles the signals()
//   descriptors()  the numbers of virtual files
//   service()      the service's process, with its files in /dev/shm
//
// It has what a client of the service and its event loop need. For anything else, such as a
// listening socket or a child process, the run ends with NeedWorld, and the command runs this one
// plan again in a world (sim/preload/guest). A library's imports cannot tell in advance whether it
// needs one: libqb imports such calls too, for its servers.
//
// End() leaves client code by longjmp. This is sound because the target's memory is restored
// afterwards (target_memory.h), and no object of cmapsim on the abandoned stack owns a resource.
#pragma once

#include <unistd.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/random.h"
#include "sim/host/files/descriptors.h"
#include "sim/host/idle/file_locks.h"
#include "sim/host/idle/file_tree.h"
#include "sim/host/idle/pretended.h"
#include "sim/host/idle/processes.h"
#include "sim/host/machine/host_lines.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/service/virtual_service.h"
#include "sim/host/tasks/signal_delivery.h"
#include "sim/host/tasks/signals.h"
#include "sim/host/tasks/tasks.h"
#include "sim/host/tasks/waits.h"
#include "sim/injection/caller.h"
#include "sim/injection/injector.h"
#include "sim/plan/client/client_task.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace host {

// A run is a livelock after kIdleCallsMax calls without progress, or kStillCallsMax calls
// while virtual time stands still.
inline constexpr uint64_t kIdleCallsMax = 50'000;
inline constexpr uint64_t kStillCallsMax = 2'000'000;
// A fuzzed client may take a lock for each of many rows. So after this many calls without progress,
// only one in kLocksOfACall counts.
inline constexpr uint64_t kExactLocks = 2'000;
inline constexpr uint64_t kLocksOfACall = 1'024;
inline constexpr size_t kLongTraceSize = size_t{64} << 20;

// Whether the virtual host runs a library with a plan's calls, or a user's fuzz target.
enum class ClientCode : uint8_t {
  kLibrary,     // its memory is restored after each run
  kFuzzTarget,  // its memory lasts, and it must not wait busily (testing/fuzz)
};

// What the idle machine (sim/host/idle) needs to know.
struct Surroundings {
  std::string given_files;  // a directory whose files lie over the machine's, or empty
  // The effective ids that the program believes it has.
  uid_t (*user)() = &geteuid;
  gid_t (*group)() = &getegid;
};

// What a fuzzer learns during a run.
struct FuzzHooks {
  // Is called by NeedWorld, while the client's stack is still there.
  void (*lacks)(std::string_view lacking) = nullptr;
  // Whether the run also needs a world for each call that is not known to be exact.
  bool must_be_exact = false;
  // Is called by the thread that has created this task with pthread_create.
  void (*has_started)(int task) = nullptr;
  // Is called by LackResource, and must end the process.
  void (*lacks_resource)(std::string_view resource, int error) = nullptr;
  // Is called at the ending of a deadlock, a stall or a livelock, while all stacks are still there.
  void (*is_stuck)(EndingKind ending) = nullptr;
  // Must empty the trace. It is called between two lines, once the trace has kLongTraceSize bytes.
  void (*has_long_trace)() = nullptr;
  // Is called before the SIGALRM of a whole process, which may end it.
  void (*before_alarm)() = nullptr;
  // Is called when the process exits or dies of a signal, while all stacks are still there.
  void (*before_exit)() = nullptr;
  // If this is set, each run is a whole process: it has its own standard streams and pthread keys.
  // The function gets what the client writes to standard output and standard error.
  void (*prints)(std::string_view text) = nullptr;
  // Carries out a fork of a whole process, as client code. It gets the address of the call, and a
  // side if only that one can continue.
  pid_t (*forks)(const void* caller, std::optional<ForkSide> side) = nullptr;
  Surroundings surroundings = {};
};

class VirtualHost final : public ClientEnvironment, public HostRun {
 public:
  VirtualHost(TraceWriter& trace, SharedState* shared, ClientCode code = ClientCode::kLibrary,
              FuzzHooks hooks = {});
  ~VirtualHost() override;

  // Runs `client` and writes the line of the run's ending. Returns for every ending. The caller
  // keeps `plan` and `keys`.
  EndingKind Run(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level,
                 const std::function<void()>& client);
  [[nodiscard]] bool is_running() const { return is_running_; }
  // Between these two calls the idle machine keeps its files and settings, and serves system calls
  // also outside of a run.
  void BeginProcess();
  void EndProcess();
  // Ends the process, because Linux denies the harness what it needs. `error` is an errno.
  [[noreturn]] void LackResource(const char* resource, int error) const;
  [[noreturn]] void End(EndingKind kind, std::string_view detail) override;
  // Ends the run, so that the plan is run again in a world. `lacking` names the call. The return
  // type only allows its use in an expression, in place of a result.
  [[noreturn]] int NeedWorld(std::string_view lacking) {
    lacking_ = lacking;
    if (fuzz_hooks_.lacks != nullptr) fuzz_hooks_.lacks(lacking);
    End(EndingKind::kLimit, "world");
  }
  // The same for a library that bypasses the C library. A world may not be able to run it either.
  [[noreturn]] void NeedWorldForBypass(std::string_view how) {
    is_bypassed_ = true;
    NeedWorld(how);
  }
  void RequireExact(bool is_exact, std::string_view lacking) override {
    if (!is_exact && must_be_exact()) NeedWorld(lacking);
  }
  [[nodiscard]] bool must_be_exact() const { return fuzz_hooks_.must_be_exact; }
  void NotifyOfThread(int task) const {
    if (fuzz_hooks_.has_started != nullptr) fuzz_hooks_.has_started(task);
  }
  // What the last run has needed a world for. Empty: nothing.
  [[nodiscard]] std::string_view lacking() const { return lacking_; }
  // Calls the function at that instant of this run, as an event. Only one can be pending.
  void CallAt(Nanos at_ns, std::function<void()> function);
  // The timer of alarm(2) and setitimer(2). Returns the one that it replaces.
  struct Alarm {
    Nanos at_ns = kForever;
    Nanos interval_ns = 0;
  };
  Alarm SetAlarm(Alarm alarm);
  [[nodiscard]] bool has_alarm() const { return alarm_.at_ns != kForever; }
  // Carries out a step that is not the client's own, such as a peer's, at once.
  void CarryOut(const Step& step);

  // ClientEnvironment.
  [[nodiscard]] Nanos Now() override { return time_.Now(); }
  void EnterClient() override;
  void LeaveClient() override;
  void OtherStep(const Step& step) override;
  void Sleep(Nanos duration_ns) override;
  int Poll(struct pollfd* fds, int count, Nanos timeout_ns) override;
  bool StartTask(int32_t number, std::function<void()> body) override;
  bool JoinTask(int32_t number) override;
  int32_t RunningTask() override { return tasks_.current().number; }
  // A forked child would share no virtual descriptor with its parent, and a library's threads
  // cannot be cancelled here. No call is named as lacking, because the cause is the plan.
  void RequireRealProcess() override { NeedWorld({}); }
  void AfterFailedConnect() override {}  // no virtual descriptor has the number 0
  bool OpenFiles() override {
    descriptors_.ReserveNumbersBelow(kFirstFreeDescriptor);
    return true;
  }
  RestPeriod RestNeeded() override;
  ProcessState CaptureProcessState() override;
  std::optional<MemoryInUse> LiveMemory() override;

  // For the interposed calls -------------------------------------------------------------------

  // Counts a call, lets what is due happen and says which faults are injected. Every interposed
  // call begins with it, and ends with OnReturn.
  void OnCall(LibcCall call, InjectedFaults& injected) {
    if (tasks_.several()) waits_.TakeTurns(injector_.calls() + 1);
    if (injector_.Count(call)) InjectFaults(call, injected);
    shared_->calls.store(++calls_, std::memory_order_relaxed);
    auto& [idle, still] = time_.calls();
    if (idle < kExactLocks || !IsSkippedLock(call)) {
      ++idle;
      ++still;
    }
    if (idle > kIdleCallsMax || still > kStillCallsMax || trace_.full()) HandleCallOrTraceLimit();
    if (trace_.text().size() > long_trace_size_) fuzz_hooks_.has_long_trace();
    if (service_.has_queued()) service_.FlushQueues();
    time_.RunDueEvents();
  }
  void OnReturn() {
    if (delivery_.IsDue(tasks_.current())) delivery_.Deliver();
  }
  // Call this when a call that OnCall does not count has failed, or has tried to read. A loop of
  // such calls that reads nothing is a livelock.
  void OnUncountedCall(bool has_read);
  // The part of OnCall that injects the faults of a counted call. An allocation needs no more.
  void InjectFaults(LibcCall call, InjectedFaults& injected);
  // Call these two around a program's call of libcmap. The first applies the delay of its faults,
  // and returns the error that replaces the call, or 0. The second raises a signal that no wait has
  // got.
  [[nodiscard]] int BeginLibcmapCall(LibraryFunction function, const char* key);
  void EndLibcmapCall();
  // poll(2). Returns -EINTR if a handler ends the wait.
  int AwaitDescriptors(std::span<pollfd> fds, Nanos timeout_ns);
  // A thread of the library. Null if the machine has no more. A size of 0 gives the default stack.
  [[nodiscard]] ClientThread* StartThread(std::function<void()> body, size_t stack_size = 0) {
    return tasks_.CreateOnNewThread(next_task_++, std::move(body), stack_size);
  }
  ClientThread& StartThreadOn(TaskThread& thread, std::function<void()> body) {
    return *tasks_.CreateOn(thread, next_task_++, std::move(body));
  }

  [[nodiscard]] ClientCode code() const { return code_; }
  [[nodiscard]] bool runs_process() const { return fuzz_hooks_.prints != nullptr; }
  // Whether the idle machine (sim/host/idle) surrounds this run. It needs a whole process whose
  // system calls are watched.
  [[nodiscard]] bool has_idle_machine() const { return has_idle_machine_; }
  // What the idle machine has pretended in the current run, or between runs in the last one.
  [[nodiscard]] Pretended& pretended() { return pretended_; }
  [[nodiscard]] const Surroundings& surroundings() const { return fuzz_hooks_.surroundings; }
  [[nodiscard]] FileTree& files() { return files_; }
  [[nodiscard]] FileLocks& file_locks() { return file_locks_; }
  // Without the idle machine, a whole process can neither close nor replace its standard streams.
  [[nodiscard]] bool IsOwnStream(int fd) const {
    return runs_process() && !has_idle_machine_ && fd >= 0 && fd <= STDERR_FILENO;
  }
  void Print(std::string_view text) const { fuzz_hooks_.prints(text); }
  [[nodiscard]] const FuzzHooks& fuzz_hooks() const { return fuzz_hooks_; }
  [[nodiscard]] const Plan& plan() const { return *plan_; }
  [[nodiscard]] HostLines& lines() { return lines_; }
  [[nodiscard]] Injector& injector() { return injector_; }
  [[nodiscard]] Timeline& time() { return time_; }
  [[nodiscard]] Tasks& tasks() { return tasks_; }
  [[nodiscard]] Signals& signals() { return signals_; }
  [[nodiscard]] SignalDelivery& delivery() { return delivery_; }
  [[nodiscard]] Waits& waits() { return waits_; }
  [[nodiscard]] Descriptors& descriptors() { return descriptors_; }
  [[nodiscard]] Processes& processes() { return processes_; }
  [[nodiscard]] VirtualService& service() { return service_; }
  [[nodiscard]] Random& client_random() { return client_random_; }
  // The state of random(3) in the C library, once client code has seeded it in this run.
  struct SeededRandom {
    random_data data;
    std::array<int32_t, 32> state;
  };
  [[nodiscard]] std::optional<SeededRandom>& seeded_random() { return seeded_random_; }

  // Memory that client code mapped, except rings. It is unmapped at the end of the run.
  struct Mapping {
    char* begin;
    size_t size;
  };
  [[nodiscard]] std::vector<Mapping>& client_mappings() { return client_mappings_; }

 private:
  void BeginRun(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level);
  void BeginMachine();
  void SetUpWatchedSignals(const OwnSignals& own);
  void EndRun();
  void WriteEnding(EndingKind kind, std::string_view detail);
  void HandleCallOrTraceLimit();
  [[nodiscard]] bool IsSkippedLock(LibcCall call);
  void HoldForPolls(int fd, VirtualFile& file);
  [[nodiscard]] bool IsPollWoken(const ClientThread& task, std::span<const pollfd> fds);
  void ReleasePolledFiles(ClientThread& task);
  bool RunEvent(const Scheduler::Entry& event) override;

  const ClientCode code_;
  const FuzzHooks fuzz_hooks_;
  const size_t long_trace_size_ = fuzz_hooks_.has_long_trace != nullptr ? kLongTraceSize : SIZE_MAX;
  TraceWriter& trace_;
  SharedState* const shared_;
  Injector injector_;
  Timeline time_;
  HostLines lines_;
  Tasks tasks_;
  Signals signals_;
  SignalDelivery delivery_;
  Waits waits_;
  FileTree files_{*this};  // must be destroyed after descriptors_
  FileLocks file_locks_;
  Descriptors descriptors_;
  VirtualService service_;
  Processes processes_{*this};

  const Plan* plan_ = nullptr;
  uint64_t calls_ = 0;
  uint64_t locks_ = 0;            // beyond kExactLocks
  uint64_t still_at_entry_ = 0;   // calls at this instant before client code last began to run
  uint64_t fruitless_calls_ = 0;  // uncounted ones in a row, at the instant fruitless_at_ns_
  Nanos fruitless_at_ns_ = 0;
  int next_task_ = 1;
  std::vector<const Step*> other_steps_;
  std::vector<Mapping> client_mappings_;
  Random client_random_{0};
  std::optional<SeededRandom> seeded_random_;
  std::function<void()> callback_;
  Alarm alarm_;
  std::string_view lacking_;
  bool is_bypassed_ = false;
  bool has_idle_machine_ = false;
  bool is_running_ = false;
  bool is_in_process_ = false;  // see BeginProcess
  Pretended pretended_;
  EndingKind ending_ = EndingKind::kFinished;
};

// The host of this process. The parameters of the C library's functions are fixed, so interposed
// calls find it here. All other code gets it as a parameter.
[[gnu::visibility("hidden")]] inline constinit VirtualHost* g_host = nullptr;

}  // namespace host
}  // namespace cmapsim
