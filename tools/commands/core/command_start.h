// What the command changes before it reads its options.
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Call this first. It lets the command find its own files, and refuse those that were linked
// wrongly. It also adds the directories of corosync's and pacemaker's tools to PATH, because that
// of an ordinary user lacks them.
void StartCommand(const char* argv0);

// Fails if this command is itself a program of a world, where it can run no code under test. After
// StartCommand, FindWorker and FindPreload ask this.
[[nodiscard]] ErrorOr<void> CheckOutsideWorld();

// Returns the arguments with paths such as fixtures/... replaced by those of the installed
// examples, so that the manual's commands work in any directory. It changes only the words after
// `--` and the values of --driver and --service-command.
[[nodiscard]] std::vector<std::string> WithShippedExamples(std::vector<std::string> arguments);

}  // namespace tools
}  // namespace cmapsim
