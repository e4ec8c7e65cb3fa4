// Tries a remedy: runs plans again with a changed copy of the user's files.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/output/failure_table.h"
#include "conformance/cluster/runner/cluster_run.h"
#include "conformance/cluster/table/remedies.h"
#include "conformance/search/limits.h"

namespace cmapsim {
inline namespace cluster {

struct TrialRun {
  ClusterPlan plan;  // without the change
  RowRules rules = {};
  // Null: the run has shown the cause. Otherwise it shows what the change costs, beside this row.
  const FailureRow* control = nullptr;

  // A remedy need not end each lasting harm of its own rows, but must cause none in a sound one.
  [[nodiscard]] bool Fails(Severity severity, const ClusterTrace& trace) const;
};

[[nodiscard]] ErrorOr<UserFiles> UserFilesOf(const ClusterPlan& plan, const Builds& builds);
// Diagnoses the end of a run, and with `must_serve` also the time before its last step.
[[nodiscard]] std::vector<Changes> DiagnoseRun(const UserFiles& files, const ClusterPlan& plan,
                                               const ClusterTrace& trace, bool must_serve,
                                               const std::set<std::string>& subjects = {});

// The remedy with its outcome. It counts as not tried if it is no setting, if the limits stop it,
// or if a run is not judged while none fails. If the runs then show another cause, it gets that
// change too. If it does not help, it loses its commands.
[[nodiscard]] Remedy TryRemedy(const Changes& changes, const std::vector<TrialRun>& runs,
                               const Builds& builds, SearchLimits limits);

}  // namespace cluster
}  // namespace cmapsim
