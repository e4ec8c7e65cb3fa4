// The places of a finding in the program's source: where its fault is injected, where the run goes
// wrong, and where gdb is to stop.
#pragma once

#include <string>

#include "conformance/programs/findings/causes.h"

namespace cmapsim {
inline namespace programs {

// Runs the cause's plan again, and stores the call stacks of that run in `cause.places`. Also sets
// `cause.calling_function`.
void LocateInSource(ProgramCause& cause, ProgramRunner& runner);

// Returns the call stack at the injection of the cause's first fault. Null: it is not known.
[[nodiscard]] const ProcessStack* WhereInjected(const ProgramCause& cause);
// Returns the call stack at which the program crashes, loops or otherwise goes wrong, or null.
// For a hang or wrong output, that is where it hangs or prints. If it omits something, such as a
// line of output, it is usually the first library call after the fault.
[[nodiscard]] const ProcessStack* WhereWrong(const ProgramCause& cause);
// Returns the function and line of a stack: "print_key at client.c:19". Empty for null.
[[nodiscard]] std::string TextOfPlace(const ProcessStack* place);

// "the plan injects its fault into cmap_get, which returns CS_ERR_BUSY". Empty: into no call.
[[nodiscard]] std::string SentenceOnInjection(const ProgramCause& cause);
// Names the call at which the run goes wrong, for the author of a script, to whom a place in an
// interpreter or a tool means nothing:
// "the call is cmap_get of app.limit, in the command corosync-cmapctl -g app.limit".
[[nodiscard]] std::string SentenceOnCall(const ProgramCause& cause);
// "it crashes in main at client.c:19". Empty: it is not known.
[[nodiscard]] std::string SentenceOnWrongPlace(const ProgramCause& cause);
// The call stacks, for finding.txt. Empty: there are none.
[[nodiscard]] std::string FormatPlaces(const ProgramCause& cause);
// The stack of each thread and what it waits for, indented. Empty unless the program is stuck.
[[nodiscard]] std::string FormatThreads(const ProgramCause& cause);
// Returns the limit that ends `cmapsim run` as the search's run ended, such as " --cpu-limit=2s".
[[nodiscard]] std::string BoundOptionsFor(const ProgramCause& cause);
// Returns the options of `cmapsim run` that open the finding in gdb, each after a blank.
[[nodiscard]] std::string DebugOptionsFor(const ProgramCause& cause);

}  // namespace programs
}  // namespace cmapsim
