// cmapsim check, fuzz, sweep and shrink, each with --cluster. Each returns the exit status.
// `corosync`: the value of --corosync, which each command has for its other forms, too.
#pragma once

#include <string>
#include <vector>

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// `files` is the variable of the command line. A plan from a pipe gets a file, which it then names.
[[nodiscard]] ErrorOr<int> FuzzClusters(SearchOptions& options, const std::string& corosync,
                                        const std::string& faults, std::vector<std::string>& files);
[[nodiscard]] ErrorOr<int> SweepCluster(SearchOptions& options, const std::string& corosync,
                                        std::vector<std::string>& files);
[[nodiscard]] ErrorOr<int> CheckClusters(SearchOptions& options, const std::string& corosync);
[[nodiscard]] ErrorOr<int> ShrinkCluster(SearchOptions& options, const std::string& corosync,
                                         const std::string& plan);

}  // namespace tools
}  // namespace cmapsim
