// The places of a finding in the program's source: where its fault is injected, where the run goes
// wrong, and where gdb is to stop.
#pragma once

#include <string>

#include "conformance/programs/findings/causes.h"

namespace cmapsim {
inline namespace programs {

// Runs the cause's plan again, and fills `places`.
void LocateInSource(ProgramCause& cause, ProgramRunner& runner);

// These return null if the place is not known.
[[nodiscard]] const ProcessStack* WhereInjected(const ProgramCause& cause);
[[nodiscard]] const ProcessStack* WhereWrong(const ProgramCause& cause);
// As PlaceOf. Empty for null.
[[nodiscard]] std::string TextOfPlace(const ProcessStack* place);

// "the plan injects its fault into cmap_get, which returns CS_ERR_BUSY". Empty: into no call.
[[nodiscard]] std::string SentenceOnInjection(const ProgramCause& cause);
// A place in an interpreter or in a tool tells the author of a script nothing. For those:
// "the call is cmap_get of app.limit, in the command corosync-cmapctl -g app.limit".
[[nodiscard]] std::string SentenceOnCall(const ProgramCause& cause);
// "it crashes in main at client.c:19". Empty: it is not known.
[[nodiscard]] std::string SentenceOnWrongPlace(const ProgramCause& cause);
// The call stacks, for finding.txt. Empty: there are none.
[[nodiscard]] std::string FormatPlaces(const ProgramCause& cause);
// The options that make `run` end as the search's run did, each after a blank.
[[nodiscard]] std::string BoundOptionsFor(const ProgramCause& cause);
// The options of `run` that open gdb, each after a blank.
[[nodiscard]] std::string DebugOptionsFor(const ProgramCause& cause);

}  // namespace programs
}  // namespace cmapsim
