// Checks the ids that a user lists as known findings of a program.
//
//   WhyFindingIdIsInvalid("crsh-cmap_get-host.malloc.errno-ENOMEM")   // suggests "crash"
//   for (const std::string& note : UnmatchedIdNotes(ids, causes)) ...
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/findings/causes.h"

namespace cmapsim {
inline namespace tools {

// Returns an error message unless the id begins with a kind of finding. Empty: it does.
[[nodiscard]] std::string WhyFindingIdIsInvalid(const std::string& id);

// Returns a warning for each id that matches none of `causes` and may be misspelt: it ends in a
// function's name, or is similar to the id of a new finding. Only a run shows such a name, so it
// cannot be checked before.
[[nodiscard]] std::vector<std::string> UnmatchedIdNotes(const std::vector<std::string>& ids,
                                                        const std::vector<ProgramCause>& causes);

}  // namespace tools
}  // namespace cmapsim
