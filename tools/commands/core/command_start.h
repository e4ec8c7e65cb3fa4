// What the command changes before it reads its options.
#pragma once

#include <string>
#include <vector>

namespace cmapsim {
inline namespace tools {

// Adds the directories of corosync's and pacemaker's tools, which an ordinary user's PATH lacks.
// Call this at the start, so that all child processes inherit it.
void AddSystemDirectoriesToPath();

// Returns the arguments with paths such as fixtures/... replaced by those of the installed
// examples, so that the manual's commands work in any directory. It changes only the words after
// `--` and the values of --driver and --service-command.
[[nodiscard]] std::vector<std::string> WithShippedExamples(std::vector<std::string> arguments);

}  // namespace tools
}  // namespace cmapsim
