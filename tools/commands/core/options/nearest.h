// The path or id that a user most likely meant, as the end of an error message.
//
//   NearestPathHint("plans/whol.yaml")          // "; did you mean \"plans/whole.yaml\"?"
//   NearestIdHint("cmap_dispach.*", ids)        // "; did you mean \"cmap_dispatch.*\"?"
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Names the last directory that exists if no name is similar. Empty if the path exists, or if it is
// only a name.
[[nodiscard]] std::string NearestPathHint(const std::string& path);

// `glob`: an id, or its beginning with a star. Empty if nothing is similar.
[[nodiscard]] std::string NearestIdHint(std::string_view glob,
                                        std::span<const std::string_view> ids);

// The same among the clauses of a library.
[[nodiscard]] std::string NearestClauseHint(std::string_view glob);

// For --clause of a library.
[[nodiscard]] ErrorOr<void> CheckLibraryClauses(const std::string& glob);

}  // namespace tools
}  // namespace cmapsim
