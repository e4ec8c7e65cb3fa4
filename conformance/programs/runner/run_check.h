// Checks each run of a program with a command of the user's: --check=COMMAND.
//
//   CheckRun("grep -q ready \"$CMAPSIM_OUTPUT\"", run, directory, host);
//
// A shell runs the command with these variables:
//   CMAPSIM_OUTPUT, CMAPSIM_ERRORS   files: what the program printed
//   CMAPSIM_KEYS                     the service's map at the end, a line "KEY TYPE:VALUE" for each
//   CMAPSIM_TRACE                    the run, with the interposed calls
//   CMAPSIM_ENDING                   how it ended: "exit 0"
// The files are in memory. They are there until the command ends.
#pragma once

#include <memory>
#include <string>

#include "conformance/programs/outcome.h"
#include "sim/world/sandboxed/sandbox_host.h"

namespace cmapsim {
inline namespace programs {

// Right after the run, in a world of `host` that sees its files. `directory` is that of the run's
// world. Returns what is wrong; empty: the status is 0.
[[nodiscard]] std::string CheckRun(const std::string& command, const ProgramOutcome& run,
                                   const std::string& directory,
                                   const std::shared_ptr<SandboxHost>& host);

}  // namespace programs
}  // namespace cmapsim
