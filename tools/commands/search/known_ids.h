// Checks the ids that a user lists as known findings of a program.
//
//   ProblemOfFindingId("crsh-cmap_get-host.malloc.errno-ENOMEM")   // "... did you mean \"crash\"?"
//   for (const std::string& note : UnmatchedIdNotes(ids, causes)) ...
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/findings/causes.h"

namespace cmapsim {
inline namespace tools {

// Empty: a finding can have this id, as far as its kind shows.
[[nodiscard]] std::string ProblemOfFindingId(const std::string& id);

// For each id that no cause has, if it ends in a function's name, or is similar to that of a new
// finding. Only a run shows such a name, so it cannot be checked before.
[[nodiscard]] std::vector<std::string> UnmatchedIdNotes(const std::vector<std::string>& ids,
                                                        const std::vector<ProgramCause>& causes);

}  // namespace tools
}  // namespace cmapsim
