// Recognises in a run which settings of the user's files have caused a bad outcome, and proposes a
// *remedy* for each: a change of those files.
//
//   for (const Changes& changes : Diagnose(files, plan, trace)) Print(changes.AsRemedy());
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/table/remedies/changes.h"

namespace cmapsim {
inline namespace cluster {

// A run with the user's files, and the facts about it that the diagnoses share.
struct RunEvidence;

// One known cause, with the function that detects it and fills in the changes that remove it.
struct RemedyRow {
  std::string_view id;
  std::string_view clauses;  // in which the cause shows, as a list for NamesClause
  std::string_view symptom;  // "... in 0 of 8 runs"
  std::string_view help;     // for `cmapsim explain`
  // Returns the cause, or nothing if the run does not show it.
  std::string (*diagnose)(const RunEvidence& run, Changes& changes);
};
[[nodiscard]] std::span<const RemedyRow> RemedyRows();

// Returns the changes for each cause that the run shows. `plan` is the run's. `subjects`: the
// Changes::subjects of other runs, to be covered too.
[[nodiscard]] std::vector<Changes> Diagnose(const UserFiles& files, const ClusterPlan& plan,
                                            const ClusterTrace& trace,
                                            const std::set<std::string>& subjects = {});

}  // namespace cluster
}  // namespace cmapsim
