// The causes in the user's files that cmapsim recognises in a run, and the change for each.
//
//   for (const Changes& changes : Diagnose(files, plan, trace)) Print(changes.AsRemedy());
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/table/changes.h"

namespace cmapsim {
inline namespace cluster {

struct RunEvidence;

struct RemedyRow {
  std::string_view id;
  std::string_view clauses;  // in which the cause shows, as a list for NamesClause
  std::string_view symptom;  // "... in 0 of 8 runs"
  std::string_view help;     // for `cmapsim explain`
  // Returns the cause, or nothing if the run does not show it.
  std::string (*diagnose)(const RunEvidence& run, Changes& changes);
};
[[nodiscard]] std::span<const RemedyRow> RemedyRows();

// `plan` is the run's. `subjects`: the Changes::subjects of other runs, to be covered too.
[[nodiscard]] std::vector<Changes> Diagnose(const UserFiles& files, const ClusterPlan& plan,
                                            const ClusterTrace& trace,
                                            const std::set<std::string>& subjects = {});

}  // namespace cluster
}  // namespace cmapsim
