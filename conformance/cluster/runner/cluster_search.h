// Runs many plans of clusters, groups what they show by id, and shrinks a plan for each.
//
//   RunClusterSearch({.folder = "found"}, builds, {.runs = 9, .plan_of = ...});
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/runner/cluster_run.h"
#include "conformance/cluster/shown/results.h"

namespace cmapsim {
inline namespace cluster {

struct ClusterSearch {
  std::string words;             // of the command that repeats it, but for the common options
  std::string runs_option = {};  // the option that gets the number of runs; empty: none
  uint64_t seed = 1;
  int64_t runs = 0;
  PlanSource source = {};  // of the plan that the others are made from
  std::function<ClusterPlan(int64_t)> plan_of;
  std::vector<std::string> fixed_plans = {};  // the names of the first plans, which are not drawn
  bool expects_known = false;                 // known defects do not count
};

struct ClusterSearchSettings {
  std::string clause = "*";
  bool stops_at_finding = false;
  int jobs = 2;
  int shrink_runs = 0;
  int64_t shard = 0;  // from 0
  int64_t shards = 1;
  std::optional<Nanos> duration_ns = {};  // of real time
  std::string folder = {};                // for the findings
  // Only such a finding is shrunk, and stops a search.
  std::function<bool(const ClusterCause&)> is_new = [](const ClusterCause&) { return true; };
  // And it stops it only if this holds, too.
  std::function<bool(const ClusterCause&)> is_sure = is_new;
};

struct ClusterSearchEnd {
  ClusterResults results;  // its counts, causes and trouble
  int64_t begun = 0;       // a search of so many runs has all of these
};

// Tells its progress on standard error.
[[nodiscard]] ErrorOr<ClusterSearchEnd> RunClusterSearch(const ClusterSearchSettings& settings,
                                                         const Builds& builds,
                                                         const ClusterSearch& search);

// Makes the plan smaller while it shows a finding with this id.
[[nodiscard]] ClusterPlan ShrinkFor(const std::string& id, const ClusterPlan& plan,
                                    const Builds& builds, int runs);

}  // namespace cluster
}  // namespace cmapsim
