// Checks each run of a program with a command of the user's: --check=COMMAND.
//
//   const RunCheck check("grep -q ready \"$CMAPSIM_OUTPUT\"");
//   check(run)       // "the check ended with status 1"; empty if the status is 0
//
// A shell runs the command on the real host, with these variables:
//   CMAPSIM_OUTPUT, CMAPSIM_ERRORS   files: what the program printed
//   CMAPSIM_KEYS                     the service's map at the end, a line "KEY TYPE:VALUE" for each
//   CMAPSIM_TRACE                    the run, with the interposed calls
//   CMAPSIM_ENDING                   how it ended: "exit 0"
// The files are in memory. They are there until the command ends.
#pragma once

#include <string>
#include <utility>

#include "conformance/programs/outcome.h"

namespace cmapsim {
inline namespace tools {

class RunCheck {
 public:
  explicit RunCheck(std::string command) : command_(std::move(command)) {}
  [[nodiscard]] std::string operator()(const ProgramOutcome& run) const;

 private:
  std::string command_;
};

}  // namespace tools
}  // namespace cmapsim
