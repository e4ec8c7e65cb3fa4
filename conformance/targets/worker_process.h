// Starts a worker process, sends it plans, watches it, and ends it.
//
//   auto worker = WorkerProcess::Start({.executable = "...", .arguments = {"--library=..."}});
//   auto trace = (*worker)->Run(plan, TraceLevel::kApi);
//
// A worker that crashes, exits or hangs leaves its trace behind; the ending is added here ("= crash
// SIGSEGV", "= exit 3", "= hang"), and the next Run starts a new worker. The watchdog is the one
// place where real time matters: a worker hangs if it computes for `hang_cpu_ms`, or sleeps for
// `hang_sleep_ms`, without an interposed call. See hang_watch.h: computing is measured against a
// piece of work, and a worker that waits for a processor does not sleep.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/machine/memory_file.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/memory/memory_guard.h"

namespace cmapsim {
inline namespace targets {

inline constexpr char kSystemPath[] = "/usr/sbin:/usr/bin:/sbin:/bin";
// The PATH of this process, for commands that the user has written.
[[nodiscard]] std::string CallersPath();

// How to start a worker process, and when it counts as hung.
struct WorkerOptions {
  std::string executable;
  std::vector<std::string> arguments;       // besides the descriptors
  std::vector<std::string> variables = {};  // of its environment, "NAME=value"
  std::string path = kSystemPath;           // its PATH
  std::string client = "the library";       // what the worker loads or is, for messages
  bool names_descriptors = true;            // as arguments; false: the worker knows their numbers
  std::string library_directory;            // put first on the worker's library path; empty: none
  int64_t hang_cpu_ms = 1000;
  int64_t hang_sleep_ms = 10'000;
  bool is_simulated = true;  // false: the worker watches its cases itself (live)
  // Longer than any case takes, with all its daemons. A live worker then counts as hung. A
  // simulated one is still making calls, so its run is an error, and no finding.
  int64_t silence_ms = 180'000;
};

// The interface by which a debugger attaches to a worker before the worker runs a plan.
class WorkerDebugger {
 public:
  virtual ~WorkerDebugger() = default;
  // A socket for the next worker, if it has worlds (sim/world/stops/watcher_link.h), or else a file
  // for the frames of its crash. It stays the debugger's. -1: the worker itself is debugged.
  [[nodiscard]] virtual int NewLink() = 0;
  // Returns SharedState::trap_size.
  [[nodiscard]] virtual uint64_t Attach(pid_t worker, const std::string& executable) = 0;
  enum class State : uint8_t { kAttached, kGone, kEndsRun };
  // Is called many times a second, with the trace so far. While it returns kAttached, the worker
  // does not count as hung.
  [[nodiscard]] virtual State Look(const std::function<std::string_view()>& trace) = 0;
};

class WorkerProcess {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<WorkerProcess>> Start(WorkerOptions options);
  ~WorkerProcess();
  WorkerProcess(const WorkerProcess&) = delete;
  WorkerProcess& operator=(const WorkerProcess&) = delete;

  // The trace is valid until the next call.
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel level,
                                              uint32_t repeat = 1);
  // For a worker that watches its cases itself (live). Waits until it has restored its service
  // after the last Run, and returns its report. Nothing: it ended first, or the report was taken
  // before.
  [[nodiscard]] std::optional<std::string> AwaitCleanUp();
  // The worker's process, for measuring it; -1: none. Valid until the next Run.
  [[nodiscard]] pid_t pid() const { return pid_; }
  // Whether the worker ended, or was killed, during the last Run.
  [[nodiscard]] bool died() const { return pid_ < 0; }
  // The signal that killed it. 0: none, or this object sent it.
  [[nodiscard]] int died_of() const { return died() ? signal_ : 0; }
  // Whether this object has killed the worker because of the memory limit.
  [[nodiscard]] bool exceeded_memory() const { return !memory_problem_.empty(); }
  // As Target::unprepared.
  [[nodiscard]] const std::string& unprepared() const { return unprepared_; }
  // Interposed calls of the last Run.
  [[nodiscard]] uint64_t calls() const;
  // For the following runs. Null: none.
  void UseDebugger(WorkerDebugger* debugger) { debugger_ = debugger; }
  // The next Run starts a new worker.
  void End() { KillAndReap(); }
  // What the worker said when it was ready.
  [[nodiscard]] const std::string& information() const { return information_; }
  // The last lines that the target printed.
  [[nodiscard]] std::string LogTail(size_t lines) const;
  // As Target::Output.
  [[nodiscard]] std::string Output() const { return LogFrom(log_before_run_); }
  // The imports of --watch-import that this worker has first called in the last Run, between
  // spaces.
  [[nodiscard]] const std::string& called_imports() const { return called_imports_; }

 private:
  WorkerProcess(WorkerOptions options, uint64_t memory_limit)
      : options_(std::move(options)), memory_guard_(memory_limit) {}
  [[nodiscard]] ErrorOr<void> Launch();
  // Starts the process; `control` is its end of the socket.
  [[nodiscard]] ErrorOr<pid_t> SpawnWorker(int control) const;
  void KillAndReap();
  [[nodiscard]] bool WasStartedByAnotherThread() const;
  bool EndsByItself() const;
  int ReapProcessGroup();
  // Returns the worker's next message. If it ended or was killed first, the error is its ending.
  [[nodiscard]] ErrorOr<std::string> Receive();
  [[nodiscard]] ErrorOr<void> ReadFully(void* out, size_t size);
  [[nodiscard]] ErrorOr<void> SendRequest();
  // Waits until poll(2) reports the event. A worker that hangs is killed, and the error says so.
  [[nodiscard]] ErrorOr<void> WaitFor(short event);
  // Whether the worker, its daemon or its client has exceeded the limit, now or earlier.
  [[nodiscard]] bool UsesTooMuchMemory();
  std::string ReapAndNameEnding();
  void Kill();
  // Returns the log from this position on, or its end if that is too much.
  std::string LogFrom(off_t begin) const;
  std::string_view TraceText() const;
  void AppendEnding(std::string_view ending);

  WorkerOptions options_;
  MemoryGuard memory_guard_;
  std::string memory_problem_;  // once it is set, each run fails with it
  WorkerDebugger* debugger_ = nullptr;
  pid_t pid_ = -1;
  pid_t launcher_ = -1;  // the thread that started it
  bool is_cleaning_up_ = false;
  int signal_ = 0;      // the one that killed the last worker
  bool ended_ = false;  // this object killed the worker
  int control_fd_ = -1;
  MemoryFile trace_{"cmapsim-trace"};
  MemoryFile log_{"cmapsim-log"};
  char* mapping_ = nullptr;  // of the trace
  std::string information_;
  std::string request_;
  std::string unprepared_;
  std::string called_imports_;
  off_t log_before_run_ = 0;  // its size
};

}  // namespace targets
}  // namespace cmapsim
