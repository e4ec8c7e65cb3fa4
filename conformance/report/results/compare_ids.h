// Finds what changed between two searches of clusters, by the ids of their findings.
//
// Each change of a daemon changes its timing, so that even the same plans meet other rare defects.
// Therefore:
//   - A new id counts if a fixed plan shows it, if it is common, or if its plan is clean on the old
//     build. Otherwise it must show again with other delays. It does not count if the old build
//     shows it, too.
//   - An id that is known, or in both, counts if it comes more often than chance explains.
//   - An id is fixed if a plan that showed it has run again, and does not show it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/report/results/compare.h"

namespace cmapsim {
inline namespace report {

// Null: no run has shown the id.
[[nodiscard]] const ClusterFinding* FindingWithId(const RecordedTarget& report,
                                                  const std::string& id);

[[nodiscard]] std::vector<Change> CompareIds(const RecordedTarget& before,
                                             const RecordedTarget& after);

}  // namespace report
}  // namespace cmapsim
