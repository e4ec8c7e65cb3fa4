// Tries a remedy: runs plans again with a changed copy of the user's files.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/run/cluster_run.h"
#include "conformance/cluster/table/failure_table.h"
#include "conformance/cluster/table/remedies/remedies.h"
#include "conformance/search/limits.h"

namespace cmapsim {
inline namespace cluster {

// A run to repeat with the remedy: one that has shown the cause, or a control for side effects.
struct TrialRun {
  ClusterPlan plan;  // without the change
  RowRules rules = {};
  // Null: the run has shown the cause. Otherwise it shows what the change costs, beside this row.
  const FailureRow* control = nullptr;

  // Whether the run fails with the remedy: its row is down or has a finding, or the membership is
  // disturbed on a bad link. "Degraded" fails only in a control that was `ok` without the remedy.
  [[nodiscard]] bool Fails(Severity severity, const ClusterTrace& trace) const;
};

// Reads and parses the corosync.conf and the CIB with which the plan runs.
[[nodiscard]] ErrorOr<UserFiles> UserFilesOf(const ClusterPlan& plan, const Builds& builds);
// Returns the remedies for the state at the end of a run (table/remedies/remedies.h). If there is
// none, and `must_serve` is set, returns those for the state at its last step.
[[nodiscard]] std::vector<Changes> DiagnoseRun(const UserFiles& files, const ClusterPlan& plan,
                                               const ClusterTrace& trace, bool must_serve,
                                               const std::set<std::string>& subjects = {});

// Makes the runs with the changes, and returns the remedy with its outcome. It counts as not tried
// if it is no setting, if the limits stop it, or if a run is not judged while none fails. If the
// runs then show another cause, it gets that change too. If it does not help, or corosync does
// not start with it, it loses its commands.
[[nodiscard]] Remedy TryRemedy(const Changes& changes, const std::vector<TrialRun>& runs,
                               const Builds& builds, SearchLimits limits);

}  // namespace cluster
}  // namespace cmapsim
