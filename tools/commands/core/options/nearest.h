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

// Suggests an existing path that is similar to `path`, or else names the last directory of it that
// exists. Empty if the path exists, or if it is only a name.
[[nodiscard]] std::string NearestPathHint(const std::string& path);

// Suggests the id that is most similar to `glob`, which is an id or its beginning with a star.
// Empty if nothing is similar.
[[nodiscard]] std::string NearestIdHint(std::string_view glob,
                                        std::span<const std::string_view> ids);

// NearestIdHint for the ids of a client library's clauses.
[[nodiscard]] std::string NearestClauseHint(std::string_view glob);

// Fails, with a hint, if the glob of --clause is malformed or matches no clause of a library.
[[nodiscard]] ErrorOr<void> CheckLibraryClauses(const std::string& text);

}  // namespace tools
}  // namespace cmapsim
