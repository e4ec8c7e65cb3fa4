// Says whether a program's first run rules out a search, or limits what a search can show. Each
// text also tells the user what to do.
//
//   WhyUnfit(run, {0})     // "it fails without any fault: exit 1: no key; expected exit 0. ..."
//   NotesAbout(run)        // {"it never calls libcmap, ..."}
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

[[nodiscard]] bool HasServiceRequest(std::string_view trace);

// Says why the program cannot be searched, such as that it fails or hangs without any fault. Empty:
// it can. `exits`: the expected exit statuses.
[[nodiscard]] std::string WhyUnfit(const ProgramOutcome& run, const std::vector<int>& exits);
// Says why no fault of CMAP can reach the program. Empty: it asks the service.
[[nodiscard]] std::string WhyUnused(const ProgramOutcome& run);
// Returns the function whose request got no answer until the end of the run. Empty: there is none.
[[nodiscard]] std::string HangingFunctionIn(const ProgramOutcome& run);
// Says how to sweep a program that only answers requests.
[[nodiscard]] std::string AdviceForServers();
// Returns notes for the user if the program needs a service that is not simulated, uses no CMAP, or
// cannot get some faults.
[[nodiscard]] std::vector<std::string> NotesAbout(const ProgramOutcome& run);

// Tells whether a callback has never returned, and the program has made no call for a long time.
[[nodiscard]] bool HangsInCallback(const ProgramOutcome& run);

// Returns the first line of a traceback on standard error. Empty: there is none.
[[nodiscard]] std::string TracebackIn(const ProgramOutcome& run);

// Describes the ending, to follow "the program": "exits with status 1", "ends with \"stall poll\"",
// or "is terminated by the SIGTERM that cmapsim sends".
[[nodiscard]] std::string HowItEnds(const Plan& plan, const ProgramOutcome& run);

// Whether the program ended, and does not wait for something that may still come.
[[nodiscard]] bool EndsItself(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
