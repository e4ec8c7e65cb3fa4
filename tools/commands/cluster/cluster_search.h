// The frame of the searches of clusters: their builds, their identity, and their report.
//
//   const auto builds = FindBuilds(options.builds);
//   return SearchClusters(options, *builds, /*plan=*/{}, {.runs = 9, .plan_of = ...});
#pragma once

#include <string>

#include "conformance/cluster/runner/cluster_search.h"
#include "tools/commands/search/record_report.h"

namespace cmapsim {
inline namespace tools {

[[nodiscard]] ErrorOr<void> CheckClusterOptions(const SearchOptions& options);

// Names the hashes of all that runs, if the options want records. `plan`: the user's, or an empty
// one.
[[nodiscard]] Identity IdentityOfClusters(const SearchOptions& options, const Builds& builds,
                                          const ClusterPlan& plan);

// `text` lacks the last line, and is empty if the command has printed its own. Returns the exit
// status.
[[nodiscard]] ErrorOr<int> TellClusters(const SearchOptions& options, const RecordedTarget& results,
                                        const std::string& text);

// Runs the search, tells its results, and returns the exit status.
[[nodiscard]] ErrorOr<int> SearchClusters(SearchOptions& options, const Builds& builds,
                                          const ClusterPlan& plan, const ClusterSearch& search);

// Of the first build. Empty: it is unknown.
[[nodiscard]] std::string VersionOf(const Builds& builds);

[[nodiscard]] std::string LineOfReference(const Builds& reference);

// Within 80 columns, or those of the terminal.
[[nodiscard]] std::string Fitted(const std::string& text);

}  // namespace tools
}  // namespace cmapsim
