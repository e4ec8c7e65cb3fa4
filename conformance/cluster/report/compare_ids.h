// Finds what changed between two searches of clusters, by the ids of their findings.
//
// Each change of a daemon changes its timing, so that even the same plans meet other rare defects.
// So a difference counts only if chance does not explain it (docs/clusters/reference/clusters.md).
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/report/recorded_target.h"
#include "conformance/report/record/comparison.h"

namespace cmapsim {
inline namespace report {

// Looks up the search's finding with this id. Null: no run has shown it.
[[nodiscard]] const ClusterFinding* FindingWithId(const RecordedTarget& report,
                                                  const std::string& id);

[[nodiscard]] std::vector<Change> CompareIds(const RecordedTarget& before,
                                             const RecordedTarget& after);

// For `cluster --runs=N --reference=BUILD`, which makes the same runs on both builds: a line for
// each id, one for each clause with several ids, and one that says whether the builds differ.
[[nodiscard]] std::string FormatBothCounts(const RecordedTarget& build,
                                           const RecordedTarget& reference);
// Stores in `build` how often each id has shown on both builds, and any problem of the reference.
void AddReferenceCounts(const RecordedTarget& reference, RecordedTarget& build);

}  // namespace report
}  // namespace cmapsim
