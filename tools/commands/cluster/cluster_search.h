// Runs many plans of clusters, groups what they show by id, shrinks a plan for each, and tells it.
//
//   AddClusterSearchOptions(line, options);
//   return SearchClusters(options, builds, {.words = "fuzz --cluster", .runs = 9, .plan_of = ...});
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tools/commands/cluster/cluster_run.h"

namespace cmapsim {
inline namespace tools {

// Which findings count, and what the exit status is for.
struct VerdictOptions {
  std::string clause = "*";
  std::string bisect = {};  // empty, "broken" or "mended"
};
void AddVerdictOptions(CommandLine& line, VerdictOptions& options);
[[nodiscard]] ErrorOr<void> CheckVerdictOptions(const VerdictOptions& options);
[[nodiscard]] std::vector<ClusterFinding> Counting(const VerdictOptions& options,
                                                   const ClusterTrace& trace);
// Whether the run left out a command's expectation, the oracles, or all clauses that count.
[[nodiscard]] bool MissesWhatWasAsked(const VerdictOptions& options, const ClusterTrace& trace);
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

struct ClusterSearch {
  std::string words;             // of the command that repeats it, but for the common options
  std::string runs_option = {};  // the option that gets the number of runs; empty: none
  uint64_t seed = 1;
  int64_t runs = 0;
  PlanSource source = {};  // of the plan that the others are made from
  std::function<ClusterPlan(int64_t)> plan_of;
};

// Returns the exit status.
[[nodiscard]] ErrorOr<int> SearchClusters(const ClusterSearchOptions& options, const Builds& builds,
                                          const ClusterSearch& search);

// Makes the plan smaller while it shows a finding with this id.
[[nodiscard]] ClusterPlan ShrinkFor(const std::string& id, const ClusterPlan& plan,
                                    const Builds& builds, int runs);

// Within 80 columns, or those of the terminal.
[[nodiscard]] std::string Fitted(const std::string& text);

}  // namespace tools
}  // namespace cmapsim
