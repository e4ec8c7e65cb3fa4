// Runs many plans of clusters, groups what they show by id, and shrinks a plan for each.
//
//   RunClusterSearch({.directory = "found"}, builds, {.runs = 9, .plan_of = ...});
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/report/cluster_results.h"
#include "conformance/cluster/run/cluster_run.h"
#include "conformance/report/progress.h"
#include "conformance/search/limits.h"

namespace cmapsim {
inline namespace cluster {

// A plan that cmapsim ships.
struct WrittenClusterPlan {
  std::string name;
  std::string promise = {};  // the comment at its head
  bool is_evidence = false;  // the plan shows a known defect, so a genuine build fails it
  // The known defect by which the tested release fails this plan. Null: there is none.
  const KnownDefect* broken_by = nullptr;
  std::string unmet_need = {};  // why it is skipped; empty: it runs
};

// What a search runs: how many plans, and the function that gives the plan of each run.
struct ClusterSearch {
  uint64_t seed = 1;
  int64_t runs = 0;
  bool is_open_ended = false;  // any number of its runs is a complete search
  PlanSource source = {};      // of the plan that the others are made from
  std::function<ClusterPlan(int64_t)> plan_of;
  std::vector<WrittenClusterPlan> written_plans = {};  // the first plans, which are not generated
  bool expects_known = false;                          // known defects do not count
  std::optional<ClusterPlan> given = {};  // the user's plan, with which all others begin
  // The notes on the user's plan that follow from a run. The search prints each of them once.
  std::function<std::vector<std::string>(const ClusterTrace&)> notes_on = {};
};

// How a search treats its findings, and when it stops.
struct ClusterSearchSettings {
  std::string clause = "*";
  bool stops_at_finding = false;
  bool stops_at_problem = false;
  SearchLimits limits = {};
  int shrink_runs = 0;
  std::string directory = {};  // for the findings
  // Only a finding for which this returns true is shrunk, or stops the search.
  std::function<bool(const ClusterFinding&)> is_new = [](const ClusterFinding&) { return true; };
  // A new finding stops the search only if this returns true too.
  std::function<bool(const ClusterFinding&)> is_sure = is_new;
  // May excuse a finding, before it is shrunk or stops the search.
  std::function<void(ClusterFinding&)> compare = [](ClusterFinding&) {};
  std::optional<Builds> reference = {};  // no plan is shrunk into one that fails on this build
  bool names_old_findings = true;        // whether the progress names findings that are not new
};

struct ClusterSearchResult {
  RecordedTarget results;          // the counts, findings and a problem
  int64_t begun = 0;               // a search of this many runs includes all that were made
  bool has_notes = false;          // of ClusterSearch::notes_on
  std::set<std::string> ids = {};  // of all findings, even allowed ones
  std::string last_trace = {};     // of the last run that was judged
};

// Makes the shard's runs among `runs`, each in a process, and gives `take` their results in order,
// until it returns false. Both functions get the run's number in the whole search. Runs with a
// number below `first` are skipped, because they have been made. Returns why the search was cut
// short. Empty: it was not, or `take` has ended it.
[[nodiscard]] std::string RunShard(const SearchLimits& limits, int64_t runs, bool is_open_ended,
                                   Progress& progress,
                                   const std::function<std::string(int64_t)>& work,
                                   const std::function<bool(int64_t, const std::string&)>& take,
                                   int64_t first = 0);

// Runs the search, saves its findings, and prints its progress on standard error.
[[nodiscard]] ClusterSearchResult RunClusterSearch(const ClusterSearchSettings& settings,
                                                   const Builds& builds,
                                                   const ClusterSearch& search);

// Makes the plan smaller while it shows a finding with this id.
[[nodiscard]] ClusterPlan ShrinkFor(const std::string& id, const ClusterPlan& plan,
                                    const Builds& builds, int runs,
                                    const std::optional<ClusterPlan>& given = {});

}  // namespace cluster
}  // namespace cmapsim
