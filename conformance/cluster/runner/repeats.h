// Runs the plans of findings again with other delays, so that a comparison can tell a change of
// corosync from a change of its timing (conformance/report/results/compare_ids.h).
//
//   RepeatFindings(results, builds, &old, /*jobs=*/2);     // fills in `repeats`
#pragma once

#include "conformance/cluster/runner/cluster_run.h"
#include "conformance/report/results/result_file.h"

namespace cmapsim {
inline namespace cluster {

// A rare finding runs on this build. With old results, a new one also runs on their daemon,
// if that is still in its place, and each one that only they have runs on this build.
[[nodiscard]] ErrorOr<void> RepeatFindings(RecordedTarget& results, const Builds& builds,
                                           const RecordedTarget* old, int jobs);

}  // namespace cluster
}  // namespace cmapsim
