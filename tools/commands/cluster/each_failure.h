// `cmapsim cluster` without a plan: tries each single failure, and prints a table.
#pragma once

#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// Returns the exit status.
[[nodiscard]] ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                                          const SearchOptions& options);

}  // namespace tools
}  // namespace cmapsim
