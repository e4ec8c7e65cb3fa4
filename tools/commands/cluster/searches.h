// cmapsim check, fuzz, sweep and shrink, each with --cluster. Each returns the exit status.
// `corosync`: the value of --corosync, which each command has for its other forms, too.
#pragma once

#include <string>
#include <vector>

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// Runs clusters with randomly generated failures, which follow the plan in `files` if there is one.
// A plan from a pipe is saved to a file, which `files` then names.
[[nodiscard]] ErrorOr<int> FuzzClusters(SearchOptions& options, const std::string& corosync,
                                        const std::string& faults, std::vector<std::string>& files);
// Injects each failure of the plan in `files` at each phase of each change of membership.
[[nodiscard]] ErrorOr<int> SweepCluster(SearchOptions& options, const std::string& corosync,
                                        std::vector<std::string>& files);
// Checks a build of corosync with the built-in cluster plans, and then with generated ones.
[[nodiscard]] ErrorOr<int> CheckClusters(SearchOptions& options, const std::string& corosync);
// Minimises the plan in this file while it still shows its first finding, and writes the result.
[[nodiscard]] ErrorOr<int> ShrinkCluster(SearchOptions& options, const std::string& corosync,
                                         const std::string& plan);

}  // namespace tools
}  // namespace cmapsim
