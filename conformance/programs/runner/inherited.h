// The descriptors that the command has inherited beside its standard streams, such as a log, a
// lock, or the pipe of make's job server. No snapshot can undo what runs do to them.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace programs {

// Returns pairs of a descriptor of /dev/null and the number at which each run of a search gets it.
// Files that are open for reading stay, and so does what an argument names: "/dev/fd/63".
[[nodiscard]] std::vector<std::pair<int, int>> StandInsForInherited(
    const std::vector<std::string>& arguments);

}  // namespace programs
}  // namespace cmapsim
