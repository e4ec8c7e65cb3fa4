// The result of one run of a program with a plan.
//
//   struct Runner : ProgramRunner { ... };              // runner/world_program.h
//   const auto outcome = runner.Run(plan);
//   outcome->ending.status == 0 && outcome->output == "totem.token (u32) = 3000\n";
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/runs/history.h"
#include "conformance/search/findings/call_frames.h"
#include "sim/core/error_or.h"
#include "sim/core/time.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/runtime/sanitizers/reports.h"

namespace cmapsim {
inline namespace programs {

// A key or prefix for which the program has a tracker, with its CMAP_TRACK_* flags.
struct TrackedKey {
  std::string key;  // empty: all keys
  int32_t mask = 0;
};

// The first call of a function of the C library that comes from one place in a program's own code.
struct FirstCallAtSite {
  std::string program;  // the name of the process's program
  int64_t site = 0;     // equal for all calls from this place
  LibcCall call = {};
  int64_t nth = 0;           // among the calls of this program
  int64_t nth_of_first = 0;  // among those of the first process; 0: it is another process
  int64_t next_request = 0;  // the number of the service's next request
  int64_t next_connection = 0;
  int64_t next_multicast = 0;
};

// Memory that LeakSanitizer has found when a process of the program ended.
struct MemoryLeak {
  int64_t bytes = 0;
  int64_t blocks = 0;
  std::vector<std::string> frames;  // of the allocation: "0x1234 /path/of/module"
  CallStack stack = {};             // the same with functions and lines, from the runner
};

// The first call of libcmap with a wrong handle that a process has made before any fault.
struct HandleMisuse {
  bool is_closed = false;  // otherwise no cmap_initialize has returned the handle
  std::string call;        // its number in the trace
  std::string sentence;
};

// A program that defines malloc itself, so that no allocation fault can be injected into it.
struct OwnAllocator {
  std::string program;
  bool is_first = false;  // it runs in the first process
};

// All that was observed in one run of a program: its ending, output, trace, files and final map.
struct ProgramOutcome {
  RunEnding ending;
  Nanos end_ns = 0;
  std::string output;  // standard output
  std::string errors;  // standard error
  std::string trace;   // the complete trace with the host level

  // Notes of the run that a trace does not have. They are empty after a hang. call_stack.h has the
  // form of call stacks.
  std::vector<std::string> injected;  // where the first faults were injected
  std::string where;                  // where the program crashed, or where its world ended it
  std::string reason_of_abort;        // empty unless cmapsim has aborted one of its processes
  std::vector<std::string> waited;    // where other clients were when their world ended them
  bool hit_process_succeeds = false;  // a process that a fault has hit has exited with 0
  std::vector<int> handled;           // signals for which the program had a handler
  std::vector<TrackedKey> tracked;    // at the end; without a preloaded library, at any time
  int64_t blocks = 0;                 // blocks of memory that the program has at the end
  std::vector<MemoryLeak> leaks;      // the direct ones first
  std::string keys;                   // the service's map at the end: a line "KEY VALUE" for each
  std::vector<std::string> wrote;     // files that the program created or rewrote
  std::string files;                  // their content at the end: "NAME: LINE" for each line
  std::string checked;                // what --check finds wrong
  std::string removed;       // like `files`, for files below /run that it removed when told to end
  std::string log;           // "syslog: MESSAGE" for each; warnings and errors are in `errors`
  int64_t log_messages = 0;  // the number of messages to syslog, of any priority
  bool listens = false;      // the program has opened a socket for requests
  std::vector<FirstCallAtSite> places;  // filled only by ProgramRunner::FindPlaces
  bool lacks_votequorum = false;        // as in RunResult
  std::string lacking_call;             // the first of its system calls that a world lacks
  bool seeks_systemd = false;           // one of its processes has looked for systemd
  std::vector<HandleMisuse> misuses;
  // The crashes that a fault has triggered, and a spin in which the run has ended.
  std::vector<DefectId> library_defects;
  std::vector<SanitizerReport> sanitizer_reports;
  std::vector<OwnAllocator> own_allocators;
  std::string corosync_failed;    // how the real corosync has ended by itself: "SIGSEGV"
  std::vector<std::string> told;  // what the world could not do for the program
  int crashed = 0;                // in a world: the signal by which a process has crashed first
  // Edges of the program's code that the run took, each with the magnitude of its count: "17.1".
  // Empty: the program was built without coverage.
  std::vector<std::string> edges;

  ReadOnce<&HistoryIn> read_history;
  ReadOnce<&InjectionsIn> read_injections;
  [[nodiscard]] const History& history() const { return read_history.Of(trace); }
  [[nodiscard]] const std::vector<Injection>& injections() const {
    return read_injections.Of(trace);
  }
  // INT64_MAX: no fault was injected.
  [[nodiscard]] Nanos first_injection() const {
    return injections().empty() ? INT64_MAX : injections()[0].at_ns;
  }
};

// Returns the program's standard output, followed by the content of its files and by its log.
[[nodiscard]] std::string OutputAndFilesOf(const ProgramOutcome& run);
// Returns OutputAndFilesOf, followed by the program's standard error.
[[nodiscard]] std::string AllTextOf(const ProgramOutcome& run);

// Returns the program's standard error without the warnings of sanitizers, and without exceptions
// that Python has printed and ignored, as in a callback of ctypes. The program does not know of
// them.
[[nodiscard]] std::string OwnErrorOutputOf(const ProgramOutcome& run);

// Returns the value of the key `name` in "KEY VALUE" lines (ProgramOutcome::keys), or else "".
[[nodiscard]] std::string_view ValueIn(std::string_view keys, std::string_view name);
// Returns the service's map at the end, in its order.
[[nodiscard]] std::vector<FirstKey> KeysAtEnd(const ProgramOutcome& run);

// Reads the run's notes (sim/world/kernel/shared/program_state.h) into `outcome`. `end_ns`: when
// the plan tells the program to end; -1: it does not.
void ReadNotes(std::string_view notes, Nanos end_ns, ProgramOutcome& outcome);

// Returns the lines of ProgramOutcome::files for a file. A binary file has none.
[[nodiscard]] std::string LinesOfFile(const std::string& name, std::string_view content);
// Like LinesOfFile, for a file below /run. A file with a process id or a lock has no lines.
[[nodiscard]] std::string LinesOfRunFile(const std::string& name, std::string_view content);

// Where a process was at some moment of a run.
struct ProcessStack {
  CallStack stack;
  Nanos at = 0;
  int process = 0;
  std::string command = {};  // shell-quoted; empty for the first process
};

// The call stacks at those moments of a run that help to explain a finding.
struct RunStacks {
  std::vector<ProcessStack> faults;  // at the first few injections
  std::optional<ProcessStack> line;  // at WantedStacks::line
  std::optional<ProcessStack> crash;
  std::optional<ProcessStack> spin;  // the first thread that makes many calls without a wait
  // Where the world has ended the run, or else where the process with the fault has ended.
  std::optional<ProcessStack> end;
  std::optional<ProcessStack> next;    // the next call of the thread with the fault, from elsewhere
  std::optional<ProcessStack> call;    // at the call that the finding is about
  std::optional<ProcessStack> output;  // where it writes the wrong text
  // What each thread does where the world has ended the run, or else at `spin` (stuck_threads.h).
  std::vector<std::string> threads;
};

// The moments at which ProgramRunner::Locate reads more stacks. Trace lines count from 1; 0: none.
struct WantedStacks {
  int64_t line = 0;
  int64_t next_from = 0;    // where the call with the fault has returned
  std::string output = {};  // text whose write is wanted; changes the run's buffering
};

// The interface through which searches run the tested program with a plan.
class ProgramRunner {
 public:
  virtual ~ProgramRunner() = default;
  // The error says why the program could not be run.
  [[nodiscard]] virtual ErrorOr<ProgramOutcome> Run(const Plan& plan) = 0;
  // Starts the program anew for this run. So nothing that earlier runs have left can change it.
  [[nodiscard]] virtual ErrorOr<ProgramOutcome> RunAfresh(const Plan& plan) { return Run(plan); }
  // Runs the plan, and returns the places from which the program makes calls.
  [[nodiscard]] virtual ErrorOr<std::vector<FirstCallAtSite>> FindPlaces(const Plan& /*plan*/) {
    return {};
  }
  // Runs the plan, and reads call stacks.
  [[nodiscard]] virtual RunStacks Locate(const Plan& /*plan*/, const WantedStacks& /*wanted*/) {
    return {};
  }
  // Makes Run behave like RunAfresh from now on. Returns false if it already does.
  [[nodiscard]] virtual bool StartAfresh() { return false; }
};

// Returns the run of a plan without the disturbance of a trial, or with a part of it. Null: the
// program could not be run.
using ControlRunner = std::function<const ProgramOutcome*(Plan plan)>;

}  // namespace programs
}  // namespace cmapsim
