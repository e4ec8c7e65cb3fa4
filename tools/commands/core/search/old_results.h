// Removes the results of an earlier search before a command begins, so that they cannot pass for
// its own if it fails or is killed.
//
//   RemoveOldResults(line);      // of `cmapsim sweep --json=result.json -- ./client`
#pragma once

#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// Deletes the result files that a subcommand would write, even if its Parse has failed. A file
// stays if another word names it, such as --baseline, or if it cannot be a result.
void RemoveOldResults(const CommandLine& line);

}  // namespace tools
}  // namespace cmapsim
