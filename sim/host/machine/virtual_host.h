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
//   descriptors()  and folders(), the files of /dev/shm
//   service()      the service's process
//   program()      what only a whole program has
//
// End() leaves client code by longjmp. This is sound because the target's memory is restored
// afterwards (target_memory.h), and no object of cmapsim on the abandoned stack owns a resource.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "sim/client/client_task.h"
#include "sim/client/trace_writer.h"
#include "sim/core/random.h"
#include "sim/host/files/descriptors.h"
#include "sim/host/machine/caller.h"
#include "sim/host/machine/globals.h"
#include "sim/host/machine/host_lines.h"
#include "sim/host/machine/injector.h"
#include "sim/host/machine/program.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/tasks/signal_delivery.h"
#include "sim/host/tasks/signals.h"
#include "sim/host/tasks/tasks.h"
#include "sim/host/tasks/waits.h"
#include "sim/plan/plan.h"
#include "sim/trace/trace.h"

namespace cmapsim::cmap {
class KeyTable;
}  // namespace cmapsim::cmap

namespace cmapsim::inline host {

class FolderTree;
class VirtualService;

// A plan's run is a livelock after kIdleCallsMax calls without progress, or kStillCallsMax calls
// while virtual time stands still.
inline constexpr uint64_t kIdleCallsMax = 50'000;
inline constexpr uint64_t kStillCallsMax = 2'000'000;

class VirtualHost final : public ClientEnvironment, public HostRun {
 public:
  // Without a program, the client is a plan's task.
  VirtualHost(TraceWriter& trace, SharedState* shared, Program* program = nullptr);
  ~VirtualHost() override;

  // Runs `client` and writes the line of the run's ending. Returns for every ending. The caller
  // keeps `plan` and `keys`.
  EndingKind Run(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level,
                 const std::function<void()>& client);
  [[noreturn]] void End(EndingKind kind, std::string_view detail) override;
  // Only writes the ending, for a program that ends by itself.
  void WriteEnding(EndingKind kind, std::string_view detail);
  // From now on a host-level line before each interposed call gives its number, as a fault's `nth`
  // counts it.
  void ListCalls() { lists_calls_ = true; }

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

  // For the interposed calls -------------------------------------------------------------------

  // Counts a call, lets what is due happen and says which faults strike. Every interposed call
  // begins with it, and ends with OnReturn.
  void OnCall(LibcCall call, Struck& struck) {
    OnPlainCall();
    if (tasks_.several()) waits_.TakeTurns(injector_.calls() + 1);
    if (lists_calls_) ListCall(call);
    if (injector_.Count(call)) Take(call, struck);
    OnCall();
  }
  void OnReturn() {
    if (delivery_.IsDue(tasks_.current())) delivery_.Deliver();
  }
  // Every other call begins with this: for a program it takes time too.
  void OnPlainCall() {
    if (program_ != nullptr) program_->time().Work();
  }
  // Client code is about to read a clock. For a plan's client this moves virtual time by the plan's
  // `clock: {reading}`. A program sees how long it has worked.
  void PassReading() {
    if (time_.reading_ns() == 0) return;
    program_ == nullptr ? waits_.Work(Now() + time_.ReadingStep()) : program_->time().ReadClock();
  }

  // Starts a thread with the attributes of pthread_create(3). `error` gets the result of that call.
  [[nodiscard]] ClientThread* StartThread(const pthread_attr_t* attributes,
                                          std::function<void()> body, int& error) {
    return tasks_.CreateWith(attributes, next_task_++, std::move(body), error);
  }
  // Call this when a program's first thread has called pthread_exit(3) and left its frames. It runs
  // what must run at the thread's end, and waits until the thread is the last.
  void EndFirstTask();

  [[nodiscard]] Program* program() { return program_; }
  [[nodiscard]] const Plan& plan() const { return *plan_; }
  [[nodiscard]] TraceWriter& trace() { return trace_; }
  [[nodiscard]] HostLines& lines() { return lines_; }
  [[nodiscard]] Injector& injector() { return injector_; }
  [[nodiscard]] Timeline& time() { return time_; }
  [[nodiscard]] Tasks& tasks() { return tasks_; }
  [[nodiscard]] Signals& signals() { return signals_; }
  [[nodiscard]] SignalDelivery& delivery() { return delivery_; }
  [[nodiscard]] Waits& waits() { return waits_; }
  [[nodiscard]] Descriptors& descriptors() { return descriptors_; }
  [[nodiscard]] VirtualService& service() { return *service_; }
  [[nodiscard]] FolderTree& folders() { return *folders_; }
  [[nodiscard]] Random& client_random() { return client_random_; }

  // Memory that client code mapped, except rings. It is unmapped at the end of the run.
  struct Mapping {
    char* begin;
    size_t size;
  };
  [[nodiscard]] std::vector<Mapping>& client_mappings() { return client_mappings_; }

 private:
  void BeginRun(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level);
  void EndRun();
  void OnCall();
  void ListCall(LibcCall call);
  void Take(LibcCall call, Struck& struck);
  bool Happen(const Scheduler::Entry& event) override;
  void CarryOut(const Step& step);

  TraceWriter& trace_;
  SharedState* const shared_;
  Program* const program_;
  Injector injector_;
  Timeline time_;
  HostLines lines_;
  Tasks tasks_;
  Signals signals_;
  SignalDelivery delivery_;
  Waits waits_;
  Descriptors descriptors_;
  std::unique_ptr<VirtualService> service_;
  std::unique_ptr<FolderTree> folders_;

  const Plan* plan_ = nullptr;
  bool lists_calls_ = false;
  uint64_t calls_ = 0;
  int next_task_ = 1;
  std::vector<const Step*> other_steps_;
  std::vector<Mapping> client_mappings_;
  Random client_random_{0};
  EndingKind ending_ = EndingKind::kFinished;
};

// For the interposed calls: see globals.h.
[[nodiscard]] inline VirtualHost* CurrentHost() { return g_current_host; }
// Whether a program's client code runs on this thread.
[[nodiscard]] inline bool InProgram() { return InClient() && CurrentHost()->program() != nullptr; }

}  // namespace cmapsim::host
