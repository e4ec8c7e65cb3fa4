// Finds out which of a library's imports it really calls.
//
//   WatchImports(files, {"getcwd", "realpath"});
//   ...                                             // client code runs
//   NewlyCalledImports() == " realpath"
//
// Each such import is bound to a stub that sets a flag, and jumps to the function.
#pragma once

#include <string>
#include <vector>

namespace cmapsim {
inline namespace host {

// Call this once, after these files are loaded and before their memory is watched.
void WatchImports(const std::vector<std::string>& files, const std::vector<std::string>& names);

// Returns the imports that were first called since the last call of this function. A space precedes
// each name.
[[nodiscard]] std::string NewlyCalledImports();

}  // namespace host
}  // namespace cmapsim
