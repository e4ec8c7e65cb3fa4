// Plans the failure table, which tries one failure in each row on the user's cluster: which
// rows it has, and how often each runs. A parameter `first` is the trace of a row's first run.
//
//   for (const PlannedRow& row : RowsOfTable(files, at_rest)) Run(row.PlanOf(files.plan));
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/table/failure_table.h"
#include "conformance/cluster/table/user_files.h"

namespace cmapsim {
inline namespace cluster {

// A row before it runs: the steps that inject its failure, and the rules by which it is judged.
struct PlannedRow {
  std::string kind;    // as in FailureRow
  int node = kNoNode;  // the node that fails, if any
  std::vector<ClusterStep> steps = {};
  std::vector<std::string> allow = {};   // ids for which the cluster does just what its CIB asks
  std::vector<std::string> boards = {};  // fence devices that lose their power with the node
  RowRules rules = {};
  Nanos duration = 0;            // as in FailureRow
  std::string_view advice = {};  // shown if the row warns, and no remedy is known
  // The links work only in part, which no corosync.conf and no CIB can make safe.
  bool has_partial_links = false;
  std::string other_id = {};  // as in FailureRow

  [[nodiscard]] bool cuts_links() const {
    return !steps.empty() && steps.front().has(StepRow::kCutsLinks);
  }
  [[nodiscard]] bool loses_packets() const {
    return !steps.empty() && steps.front().verb == Verb::kLoss;
  }
  // Whether this finding counts only with --strict, unless a remedy ends it.
  [[nodiscard]] bool Excuses(const std::string& id) const;
  [[nodiscard]] ClusterPlan PlanOf(ClusterPlan plan) const;
};

// All rows. `at_rest`: a run without any failure, which says where the DC and the resources are.
[[nodiscard]] std::vector<PlannedRow> RowsOfTable(const UserFiles& files,
                                                  const ClusterTrace& at_rest);

// The DC and one other node, if possible one with resources.
[[nodiscard]] std::vector<int> TypicalNodes(const ClusterPlan& plan, const ClusterTrace& at_rest);

inline constexpr int64_t kMostRepeats = 100;
// For each row, how many more runs it may get after its first. The numbers follow from the rows
// alone, so that all shards agree. `runs`: the value of --runs, or 0.
[[nodiscard]] std::vector<int64_t> RepeatsOfRows(const std::vector<PlannedRow>& rows, int64_t runs);

// Whether the row injects a fault into a start or a monitor, but no such operation has failed.
[[nodiscard]] bool MissesOperation(const PlannedRow& row, const ClusterTrace& first);
// If the row's fault has missed the start of its resource, which came on another node or later: a
// copy of the row that is aimed at that start.
[[nodiscard]] std::optional<PlannedRow> AimedAtActualStart(PlannedRow row,
                                                           const ClusterTrace& first);

// Whether the finding is a crash, a sanitizer's report or `run.ends`. These always count.
[[nodiscard]] bool AlwaysCounts(const std::string& id);

// In a cluster that is fenced only by watchdogs: whether a finding occurs only because of them.
// kPerhaps: it follows a reset, so only a run without them can tell.
enum class NeedsWatchdog : uint8_t { kNo, kPerhaps, kYes };
// Decides whether the run's finding with this id depends on the watchdogs.
[[nodiscard]] NeedsWatchdog DependsOnWatchdog(const std::string& id, const ClusterTrace& trace);

// Whether the row's outcome may depend on the moment of its failure, so that it is worth repeating.
[[nodiscard]] bool MayRace(const PlannedRow& row, const ClusterTrace& first);
// Whether a node has booted in the run, and only long after all fencing had ended. The race of such
// a row is decided before the node returns.
[[nodiscard]] bool ReturnsAfterRace(const ClusterTrace& first);
// If the plan's only step crashes a resource: the plan with that step just after a monitor.
[[nodiscard]] std::optional<ClusterPlan> WithCrashJustAfterMonitor(ClusterPlan plan,
                                                                   const ClusterTrace& first);

}  // namespace cluster
}  // namespace cmapsim
