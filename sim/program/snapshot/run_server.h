// Runs a program many times from one start. The process forks for each run, before main or where
// the program first enters a given function.
//
//   ServeRuns(link, limits);   // returns only in a process in which a run begins
//   ...
//   EndRun(status);            // call this before what ends the process
//   _exit(status);
//
// So the dynamic linker and the constructors of libraries run only once. A run begins in the same
// state as after exec, and its trace is the same (tools/program_sweep_test.sh compares them). A
// program that has threads before main cannot be forked. The server reports this, and the program
// is started for each run.
//
// If the server forks in the middle of a program, a plan may have a fault that should have struck
// before. Such a run ends at once, and its trace stays empty.
//
// After a run its process goes back to where the run began (snapshot/rewind.h), and takes the next
// run. The server forks again only if the process cannot go back or has died.
//
// Command, server and runs talk over SOCK_SEQPACKET sockets. When the command ends, these sockets
// close. The plan, the trace, standard output and error, and the final state are files in memory
// that all of them have open.
#pragma once

#include <cstdint>

namespace cmapsim::inline program {

struct RunServerRequest {
  enum Kind : uint32_t {
    kFork,  // a run in a process of its own
    kHere,  // the only run, in the server's process
    kKill,  // ends the run of this number, if it is under way
  };
  Kind kind;
  uint32_t run = 0;
};

// Why no run can begin in the middle of a program.
enum class SnapshotObstacle : int32_t {
  kNone,
  kNoFunction,  // neither the program nor its libraries have it
  kFiles,       // it has opened files, and runs would share their offsets
  kChildren,    // it has started processes
  kConnected,   // it has connections, whose memory runs would share
  kShared,      // it has other memory that runs would share
};

struct RunServerReply {
  enum Kind : uint32_t { kReady, kEnded };
  Kind kind;
  int32_t threads;  // kReady: how many the process has; with more than one it cannot be forked
  int32_t status;   // kEnded: as from wait; -1: no process could be made
  int32_t left;     // kEnded: processes that the run left behind, which were killed
  SnapshotObstacle obstacle = SnapshotObstacle::kNone;  // kReady: if any, there is no server
  int32_t process = 0;                                  // kEnded: which process had the run
};

// The limits of each run. 0: none.
struct RunLimits {
  int64_t cpu_seconds = 0;  // beyond this comes SIGXCPU
  int64_t file_bytes = 0;   // for each file that it writes; beyond this comes SIGXFSZ
  int64_t memory = 0;       // bytes that it can allocate, in addition to what the process has now
};

// The same limits, but with `memory` for the whole process.
[[nodiscard]] RunLimits WithOwnMemory(RunLimits limits);
void SetLimits(const RunLimits& limits);

struct RunServerLink {
  int control;  // all requests except kKill, and replies
  int orders;   // kKill
};

void ServeRuns(const RunServerLink& link, const RunLimits& limits);
// Call this where a run ends with this exit status. It returns if the process must end with that
// status.
void EndRun(int status);
// Call this instead of ServeRuns. It reports the obstacle and ends the process.
[[noreturn]] void RefuseRuns(int control, SnapshotObstacle obstacle);

}  // namespace cmapsim::program
