// Finds what changed between two searches of clusters, by the ids of their findings.
//
// Each change of a daemon changes its timing, so that even the same plans meet other rare defects.
// So a difference counts only if chance does not explain it (docs/clusters/reference/clusters.md).
#pragma once

#include <cstdint>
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

}  // namespace report
}  // namespace cmapsim
