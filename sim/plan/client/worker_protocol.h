// How the command and its workers talk.
//
// A worker is a process of its own that loads one target and runs plans on it: simulated (on the
// virtual host) or live (beside a real corosync). It is started by exec with two inherited
// descriptors:
//
//   --control-fd=N   a stream socket. Both ways: u32 length (native endian), then that many bytes.
//   --trace-fd=N     a memfd of kTraceFileSize bytes that both sides map: a SharedState, and the
//                    text of the trace at kTraceTextOffset. It outlives the worker. So nothing
//                    recorded is lost if the target crashes, exits or is killed.
//
//   worker -> command   "R" + a line of information     loaded and ready
//                       "E" + message                   cannot load; the worker then exits
//   command -> worker   RunRequest + EncodePlan bytes   run this plan
//   worker -> command   "D"                             the trace is complete, with its ending
//                       "P" + message                   the plan's first keys could not be set
//                       "E" + message                   the plan could not be run, for example
//                                                       because a live worker lost its daemon
//
// If a worker ends without "D", its trace has no ending. Then the command writes one: exit, crash
// or hang.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace client {

// The descriptors that a worker is started with.
inline constexpr int kWorkerControlFd = 3;
inline constexpr int kWorkerTraceFd = 4;
inline constexpr int kWorkerLogFd = 5;      // for the output of client code
inline constexpr int kWorkerWatcherFd = 6;  // only if the last argument is --watcher-fd

inline constexpr size_t kTraceFileSize = size_t{64} << 20;
inline constexpr size_t kTraceTextOffset = 4096;
inline constexpr size_t kTraceTextCapacity = kTraceFileSize - kTraceTextOffset;

// The number of connections that the simulated service can hold at once.
inline constexpr size_t kServiceConnections = 1024;

inline constexpr size_t kCrashCapacity = 3072;

// How far a program under test has got towards its end.
enum class ProgramPhase : uint32_t {
  kRuns = 0,
  kExits = 1,  // in its exit handlers and destructors
  kEnded = 2,  // the trace has its ending
};

// The progress of a run, in memory that the command shares with the process under test.
struct SharedState {
  std::atomic<uint64_t> trace_size;  // bytes of text so far; whole lines only
  std::atomic<uint64_t> calls;  // interposed calls of this run so far: the watchdog's sign of life
  std::atomic<int64_t> now_ns;  // virtual time
  // For a debugger: the line that makes the trace so long raises SIGTRAP. 0: none.
  std::atomic<uint64_t> trap_size;
  // For programs: the preloaded library writes them.
  std::atomic<ProgramPhase> phase;
  std::atomic<uint32_t> connections_left;  // open when the program ended by itself
  std::atomic<uint32_t> crash_size;        // bytes of `crash`
  char crash[kCrashCapacity];              // a line for each frame: "0x1234 /path/of/module"
};
static_assert(sizeof(SharedState) <= kTraceTextOffset);

// The line of a worker's information for a library that has started a thread while it was loaded.
inline constexpr char kStartsThreads[] = "\nthreads: yes";

// The path in a worker's argument --library=PATH. Empty if it has none.
[[nodiscard]] inline const char* LibraryPathInArguments(int argc, char** argv) {
  constexpr std::string_view kLibrary = "--library=";
  for (int i = 1; i < argc; ++i) {
    if (std::string_view(argv[i]).starts_with(kLibrary)) return argv[i] + kLibrary.size();
  }
  return "";
}

// The header of the message that tells a worker to run a plan. The encoded plan follows it.
struct RunRequest {
  uint32_t level;  // TraceLevel
  // How often to run the plan, 1 or more. Only the last run's trace stays. For benchmarks.
  uint32_t repeat;
};

}  // namespace client
}  // namespace cmapsim
