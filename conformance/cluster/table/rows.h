// The rows of a cluster's table of failures, and how often each runs.
//
//   for (const PlannedRow& row : RowsOfTable(files, at_rest)) Run(row.PlanOf(files.plan));
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/output/failure_table.h"
#include "conformance/cluster/table/user_files.h"

namespace cmapsim {
inline namespace cluster {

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

  [[nodiscard]] bool cuts_links() const {
    return !steps.empty() && steps.front().has(StepRow::kCutsLinks);
  }
  [[nodiscard]] bool loses_packets() const {
    return !steps.empty() && steps.front().verb == Verb::kLoss;
  }
  [[nodiscard]] ClusterPlan PlanOf(ClusterPlan plan) const;
};

// `at_rest`: a run without any failure, which says where the DC and the resources are.
[[nodiscard]] std::vector<PlannedRow> RowsOfTable(const UserFiles& files,
                                                  const ClusterTrace& at_rest);

// The DC and one other node, if possible one with resources.
[[nodiscard]] std::vector<int> TypicalNodes(const ClusterPlan& plan, const ClusterTrace& at_rest);

inline constexpr int64_t kMostRepeats = 100;
// For each row, its most runs after the first pass. They follow from the rows alone, so that all
// shards agree. `runs`: of --runs, or 0.
[[nodiscard]] std::vector<int64_t> RepeatsOfRows(const std::vector<PlannedRow>& rows, int64_t runs);

// Whether the row lets a start fail or a monitor hang that pacemaker has not run there and then.
[[nodiscard]] bool MissesOperation(const PlannedRow& row, const ClusterTrace& first);
// If pacemaker has made the start that is to fail on another node, or later: the row that hits it.
[[nodiscard]] std::optional<PlannedRow> OnNextNode(PlannedRow row, const ClusterTrace& first);

// Such a finding counts whatever has led to it.
[[nodiscard]] bool IsCrashOrHang(const std::string& id);

// Whether a finding of a cluster that only its watchdogs fence needs them. kPerhaps: it follows a
// reset, so only a run without them can tell.
enum class NeedsWatchdog : uint8_t { kNo, kPerhaps, kYes };
[[nodiscard]] NeedsWatchdog NeedOfFinding(const std::string& id, const ClusterTrace& trace);

// Whether the outcome may depend on the moment. `first`: the row's first run.
[[nodiscard]] bool MayRace(const PlannedRow& row, const ClusterTrace& first);
// Whether a node has booted in the run, and only long after all fencing had ended. The race of such
// a row is decided before the node returns.
[[nodiscard]] bool ReturnsAfterRace(const ClusterTrace& first);
// If the plan's only step crashes a resource: the plan with that step just after a monitor.
[[nodiscard]] std::optional<ClusterPlan> AfterMonitor(ClusterPlan plan, const ClusterTrace& first);

}  // namespace cluster
}  // namespace cmapsim
