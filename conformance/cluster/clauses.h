// What a cluster promises. docs/cluster.md has the same table.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim::inline cluster {

inline constexpr auto kClusterClauses = std::to_array<std::string_view>(
    {"quorum.split", "quorum.agreed", "quorum.majority", "members.return", "members.cmap",
     "group.ghost",  "group.absent",  "group.whole",     "group.once",     "group.order",
     "group.gap",    "group.same",    "group.leave",     "group.flow",     "daemon.crash",
     "daemon.hang",  "daemon.spin",   "daemon.storm",    "resource.once",  "command.expected",
     "run.ends"});

// A finding's id is its clause, and often a slash and the circumstances: "group.gap/were-apart".
[[nodiscard]] inline std::string_view ClauseOfId(std::string_view id) {
  return id.substr(0, id.find('/'));
}
// Whether the glob matches the id, or its clause.
[[nodiscard]] bool MatchesId(const std::string& glob, std::string_view id);
// Fails if the glob can match no finding.
[[nodiscard]] ErrorOr<void> CheckClauseGlob(const std::string& glob);

}  // namespace cmapsim::inline cluster
