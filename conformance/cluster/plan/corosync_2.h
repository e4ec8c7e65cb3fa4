// Makes a corosync.conf of corosync 2, which corosync 3 would refuse, into its equivalent.
//
//   AsCorosync3(text, {"alpha", "beta"}).value_or(text)
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace cluster {

// Returns the converted file. Nothing: it needs no change, or has no equivalent. `names`: of the
// nodes; without them, the nodes keep the names and ids that they have or lack.
[[nodiscard]] std::optional<std::string> AsCorosync3(const std::string& text,
                                                     const std::vector<std::string>& names = {});
// A note for the user on how the file runs differently than under corosync 2. Empty: it does not
// look like a file of corosync 2.
[[nodiscard]] std::string NoteOnCorosync2(const std::string& text);

}  // namespace cluster
}  // namespace cmapsim
