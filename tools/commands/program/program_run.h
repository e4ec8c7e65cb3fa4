// How a run of a program went, and why a program could not be started.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "tools/commands/isolation/isolation.h"

namespace cmapsim {
inline namespace tools {

struct ProgramRun {
  std::string trace;     // with its ending
  std::string ending;    // the text after "=": "exit 0", "deadlock poll", "crash SIGSEGV"
  bool in_exit = false;  // it ended in an exit handler or destructor, other than by their end
  Nanos end_ns = 0;      // virtual time of the ending
  uint64_t calls = 0;    // interposed calls
  bool counts_system_calls = false;  // in their place: no call of the program can be interposed
  // The simulated service's keys when the program ended. Empty without dump_keys, or after a crash
  // or a kill.
  std::optional<std::vector<FirstKey>> keys;
  uint32_t connections_left = 0;     // that the program had not closed when it ended by itself
  std::vector<std::string> refused;  // services of corosync that it asked for in vain
  bool missed_events = false;        // it tracks keys and had events, but never dispatched
  std::vector<std::string> frames;   // of a crash: "0x1234 /path/of/module", the innermost first
  std::vector<std::string> told;     // sentences for the user
};

// The frames of a crash, and their lines in a trace, such as "5 | frame 0x11a9 client". The lines
// do not depend on the folders of the modules.
[[nodiscard]] std::vector<std::string> FramesIn(const SharedState& shared);
[[nodiscard]] std::string FrameLines(const ProgramRun& run);
// Explains why execve(2) failed for a file that exists and may be executed.
[[nodiscard]] std::string WhyNotExecuted(int error);

// An error if the program could not be started, or its sandbox was lost.
[[nodiscard]] ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end);

// Returns the path of a program. A name without a slash is searched in PATH and the sbin folders.
[[nodiscard]] ErrorOr<std::string> FindExecutable(const std::string& name);

}  // namespace tools
}  // namespace cmapsim
