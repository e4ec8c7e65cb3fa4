// What the command changes before it reads its options.
#pragma once

#include <string>
#include <vector>

namespace cmapsim {
inline namespace tools {

// The tools of corosync and pacemaker are in directories that an ordinary user's PATH lacks. Call
// this at the start, for all that the command starts.
void AddSystemDirectoriesToPath();

// The manual names its examples as fixtures/..., which an installation has below its root. Returns
// the command's arguments with their paths, in the words of a program, a driver and a service.
[[nodiscard]] std::vector<std::string> WithShippedExamples(std::vector<std::string> arguments);

}  // namespace tools
}  // namespace cmapsim
