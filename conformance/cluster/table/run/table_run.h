// Runs the failure table, which tries one failure in each row on the user's cluster: each row
// once, then again where the moment may matter, and then with the remedies for what has failed.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "conformance/cluster/report/cluster_results.h"
#include "conformance/cluster/run/cluster_run.h"
#include "conformance/cluster/table/user_files.h"
#include "conformance/search/limits.h"

namespace cmapsim {
inline namespace cluster {

struct TableSettings {
  std::string clause = "*";
  SearchLimits limits = {};
  int64_t runs = 0;  // of each row that is repeated; 0: the default
  bool finds_margins = false;
  std::string directory = {};  // for the plans and the traces
  PlanSource source = {};
  bool is_strict = false;
};

// A run of a row whose verdict is not `ok`: its worst, or one with another finding.
struct SavedRun {
  std::string failure;
  ClusterTrace trace;
  std::string path;  // without an ending; empty: it could not be written
  std::string replay;
};

struct TableResult {
  RecordedTarget results;
  std::vector<SavedRun> saved = {};
  // Why the cluster is not judged even without a failure. The table then has no rows.
  std::optional<ClusterProblem> problem = {};
  std::set<std::string> ids = {};  // of all findings, even allowed ones
};

// Reads the files that the plan names, for a table. The plan's own steps are left out.
// `lacks_plan`: the user has given no plan, so a cluster that seems to be of Proxmox VE gets its
// watchdog.
[[nodiscard]] ErrorOr<UserFiles> FilesOfTable(const ClusterPlan& plan, bool lacks_plan,
                                              const Builds& builds);

// Makes all runs of the table, and prints its progress on standard error.
[[nodiscard]] ErrorOr<TableResult> RunTable(const TableSettings& settings, const UserFiles& files,
                                            const Builds& builds);

}  // namespace cluster
}  // namespace cmapsim
