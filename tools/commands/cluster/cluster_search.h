// What the searches of clusters (check, fuzz, sweep) share: checking the options, recording which
// builds of corosync run, running the search, and reporting its results.
//
//   const auto builds = FindBuilds(options.builds);
//   return SearchClusters(options, *builds, /*plan=*/{}, {.runs = 9, .plan_of = ...});
#pragma once

#include <string>

#include "conformance/cluster/run/cluster_search.h"
#include "tools/commands/search/record_report.h"

namespace cmapsim {
inline namespace tools {

// Validates the glob of --clause and the options that all searches have.
[[nodiscard]] ErrorOr<void> CheckClusterOptions(const SearchOptions& options);

// Records the paths and hashes of the daemons, tools and inputs of a search. The result is empty
// unless JSON, JUnit XML or --baseline needs it. `plan`: the user's, or an empty one.
[[nodiscard]] Identity IdentityOfClusters(const SearchOptions& options, const Builds& builds,
                                          const ClusterPlan& plan);

// Writes the results in the formats that the options ask for, and returns the exit status. `text`
// is the report without its last line. It is empty if the command has printed its own.
[[nodiscard]] ErrorOr<int> ReportClusters(const SearchOptions& options,
                                          const RecordedTarget& results, const std::string& text);

// Runs the search, reports its results, and returns the exit status.
[[nodiscard]] ErrorOr<int> SearchClusters(SearchOptions& options, const Builds& builds,
                                          const ClusterPlan& plan, const ClusterSearch& search);

// The report's line about the build of --reference: "reference: corosync VERSION: PATH".
[[nodiscard]] std::string LineOfReference(const Builds& reference);

// Wraps the text to the width of the terminal, or to 80 columns without one.
[[nodiscard]] std::string Fitted(const std::string& text);

}  // namespace tools
}  // namespace cmapsim
