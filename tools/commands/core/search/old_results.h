// Removes the results of an earlier search before a command begins, so that they cannot pass for
// its own if it fails or is killed.
//
//   RemoveOldResults({"cmapsim", "sweep", "--json=result.json", "--", "./client"});
//
// It reads the words themselves, because the options may be too wrong to be parsed.
#pragma once

#include <string>
#include <vector>

namespace cmapsim {
inline namespace tools {

// Deletes the result files that the command line `words` would write. A file stays if another word
// names it, such as --baseline, or if it cannot be a result.
void RemoveOldResults(const std::vector<std::string>& words);

}  // namespace tools
}  // namespace cmapsim
