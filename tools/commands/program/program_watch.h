// Watches a program's process, and ends it at bounds that virtual time does not show.
//
//   const Watched watched = WatchProgram(pid, isolation, options, shared);
//   watched.stopped.empty();             // it ended by itself, with watched.end.status
//
// Real time decides when a bound is reached, so these endings are not reproducible. The process is
// checked 50 times a second: it can pass a bound by what it does in 20 ms.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string_view>

#include "sim/core/time.h"
#include "tools/commands/isolation/isolation.h"
#include "tools/commands/program/program_process.h"

namespace cmapsim::inline client {
struct SharedState;
}  // namespace cmapsim::client

namespace cmapsim::inline tools {

// A program with more processes than this at once is taken to fork without end.
inline constexpr size_t kMostProcesses = 1000;

struct Watched {
  IsolatedEnd end;
  std::string_view stopped;  // the ending at a bound, such as "hang"; empty: it ended by itself
  // The kernel did not say how much was written, so output_limit had no effect.
  bool output_unseen = false;
};

// Waits until the process, which the isolation started, has ended or had to be killed.
[[nodiscard]] Watched WatchProgram(pid_t pid, Isolation& isolation, const ProgramOptions& options,
                                   const SharedState& shared);

// The number of a process's living descendants, and the bytes that they have written. `unseen`: the
// kernel did not give the bytes of one that still lives.
struct Descendants {
  size_t count = 0;
  uint64_t written = 0;
  bool unseen = false;
};
[[nodiscard]] Descendants CountDescendants(pid_t process);

}  // namespace cmapsim::tools
