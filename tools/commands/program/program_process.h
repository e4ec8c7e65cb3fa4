// Runs a program in its own process, with the virtual host preloaded into it.
//
//   ProgramOptions options{.preload = *FindPreload(), .program = "/usr/sbin/corosync-cmapctl"};
//   auto isolation = Isolation::Enter();
//   const auto run = RunProgram(plan, options, **isolation);
//   run->ending == "exit 0";                    // as the last line of run->trace says
//
// The program writes to this process's standard output and error. Its environment is described in
// environment.h. The run ends as `crash` if the process crashes. It ends as `hang` if the process
// sleeps outside the virtual host, and as `limit` at a bound of processor time, real time or output
// (program_watch.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/trace/trace.h"
#include "tools/commands/isolation/isolation.h"

namespace cmapsim::inline tools {

struct ProgramOptions {
  std::string preload;
  std::string program;                 // a path
  std::vector<std::string> arguments;  // without the program
  std::string name;                    // argv[0]; empty: the path
  std::vector<std::string> variables;  // "NAME=value", added to its environment (environment.h)
  bool list_calls = false;  // the trace numbers interposed calls, as `nth` of a fault does
  bool dump_keys = false;   // ProgramRun has the map's keys at the end
  int map_link = -1;        // for children that share the service (map_link.h); -1: none
  TraceLevel level = TraceLevel::kApi;
  bool own_input = false;  // the plan's `input` steps are the standard input, not this process's
  bool real_time = false;  // virtual time passes no faster than real time
  // The run ends before virtual time passes this, counted from the program's start. 0: no bound.
  Nanos until_ns = 0;
  bool until_asked = false;  // set by the user: then it goes before a stall at the same instant
  // Calls without a wait; 0: no bound; nothing: that of searches.
  std::optional<uint64_t> call_limit;
  Nanos cpu_limit_ns = 0;     // of processor time without a call; 0: no bound
  Nanos real_limit_ns = 0;    // of real time; 0: no bound
  uint64_t output_limit = 0;  // bytes that it and its children write to any file; 0: no bound
};

struct ProgramRun {
  std::string trace;     // with its ending
  std::string ending;    // the text after "=": "exit 0", "deadlock poll", "crash SIGSEGV"
  bool in_exit = false;  // it ended in an exit handler or destructor, other than by their end
  bool output_unseen =
      false;           // the kernel did not count what was written: output_limit did not hold
  Nanos end_ns = 0;    // virtual time of the ending
  uint64_t calls = 0;  // interposed calls
  bool counts_system_calls = false;  // in their place: no call of the program can be interposed
  // The simulated service's keys when the program ended. Empty without dump_keys, or after a crash
  // or a kill.
  std::optional<std::vector<FirstKey>> keys;
  uint32_t connections_left = 0;     // that the program had not closed when it ended by itself
  uint32_t connections_refused = 0;  // because the simulated service holds no more at once
  std::vector<std::string>
      real_calls;                   // functions that it called and the virtual host does not have
  std::vector<std::string> frames;  // of a crash: "0x1234 /path/of/module", the innermost first
  std::vector<std::string> told;  // what it started on the real host, and what it was refused there
};

// Fails if the program could not be started, or if the virtual host did not start in it.
[[nodiscard]] ErrorOr<ProgramRun> RunProgram(const Plan& plan, const ProgramOptions& options,
                                             Isolation& isolation);

// The frames of a crash, and their lines in a trace, such as "5 | frame 0x11a9 client". The lines
// do not depend on the folders of the modules.
[[nodiscard]] std::vector<std::string> FramesIn(const SharedState& shared);
[[nodiscard]] std::string FrameLines(const ProgramRun& run);
// Explains why execve(2) failed for a file that exists and may be executed.
[[nodiscard]] std::string WhyNotExecuted(int error);

// An error if the program could not be started, or its sandbox was lost.
[[nodiscard]] ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end);
// "exit 3" or "crash SIGSEGV", for a status as from wait(2).
[[nodiscard]] std::string EndingOfStatus(int status);
// Copies the trace out of the memory that is shared with the program, and returns its ending. If it
// has no true one, returns nothing and leaves its last line out. `died`: the process crashed, or
// was stopped at a bound.
[[nodiscard]] std::string TakeTrace(const char* mapping, bool died, std::string& trace);

// How the program is started, with the trace and the plan in these files.
[[nodiscard]] IsolatedStart StartOf(const ProgramOptions& options, int trace_fd, int plan_fd);
// Adds words to CMAPSIM_RUN, for the virtual host in the program (sim/program/preload.cc).
void AddRunWords(IsolatedStart& start, const std::string& words);

// Returns the path of a program. A name without a slash is searched in PATH and the sbin folders.
[[nodiscard]] ErrorOr<std::string> FindExecutable(const std::string& name);
// The same for a program that can run on the virtual host.
[[nodiscard]] ErrorOr<std::string> FindProgram(const std::string& name);

}  // namespace cmapsim::tools
