// The options of the searches of clusters, and how their results are told.
//
//   AddClusterSearchOptions(line, options);
//   return SearchClusters(options, builds, {.words = "fuzz --cluster", .runs = 9, .plan_of = ...});
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/runner/cluster_search.h"
#include "tools/commands/command_line.h"

namespace cmapsim {
inline namespace tools {

void AddBuildOptions(CommandLine& line, BuildOptions& options);

// Which findings count, and what the exit status is for.
struct VerdictOptions {
  std::string clause = "*";
  std::string bisect = {};  // empty, "broken" or "mended"
  std::string junit = {};   // a path
};
void AddVerdictOptions(CommandLine& line, VerdictOptions& options);
[[nodiscard]] ErrorOr<void> CheckVerdictOptions(const VerdictOptions& options,
                                                const std::vector<std::string>& inputs);
// With --junit: a test case for each clause.
[[nodiscard]] ErrorOr<void> WriteJunit(const VerdictOptions& options,
                                       const ClusterResults& results);
// The exit status of a command that would otherwise have this one. Says why it failed.
[[nodiscard]] int StatusFor(const VerdictOptions& options, const ErrorOr<int>& status);

struct ClusterSearchOptions {
  BuildOptions builds;
  VerdictOptions verdict;
  int jobs = 2;
  int shrink_runs = 40;
  std::string shard;
  std::string duration;  // real time; empty: no bound
  std::string folder;    // for the findings
  std::string format = "text";
  std::string output;    // for the results; empty: standard output
  std::string baseline;  // earlier results
};
void AddClusterSearchOptions(CommandLine& line, ClusterSearchOptions& options);

// Returns the exit status.
[[nodiscard]] ErrorOr<int> SearchClusters(const ClusterSearchOptions& options, const Builds& builds,
                                          const ClusterSearch& search);

// Of the first build. Empty: it is unknown.
[[nodiscard]] std::string VersionOf(const Builds& builds);

// Within 80 columns, or those of the terminal.
[[nodiscard]] std::string Fitted(const std::string& text);

}  // namespace tools
}  // namespace cmapsim
