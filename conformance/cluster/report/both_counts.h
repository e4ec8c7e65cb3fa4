// The same runs of one plan on a build and on its reference: `cluster --runs=N --reference=BUILD`.
#pragma once

#include <string>

#include "conformance/cluster/report/recorded_target.h"

namespace cmapsim {
inline namespace report {

// A line for each id, one for each clause with several ids, and one that says whether the builds
// differ.
[[nodiscard]] std::string FormatBothCounts(const RecordedTarget& build,
                                           const RecordedTarget& reference);
// Records both counts of each id, and a problem of the reference.
void AddReferenceCounts(const RecordedTarget& reference, RecordedTarget& build);

}  // namespace report
}  // namespace cmapsim
