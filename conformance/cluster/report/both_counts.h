// Compares how often the same runs of one plan show each finding on the tested build and on a
// reference build: `cluster --runs=N --reference=BUILD`.
#pragma once

#include <string>

#include "conformance/cluster/report/recorded_target.h"

namespace cmapsim {
inline namespace report {

// A line for each id, one for each clause with several ids, and one that says whether the builds
// differ.
[[nodiscard]] std::string FormatBothCounts(const RecordedTarget& build,
                                           const RecordedTarget& reference);
// Stores in `build` how often each id has shown on both builds, and any problem of the reference.
void AddReferenceCounts(const RecordedTarget& reference, RecordedTarget& build);

}  // namespace report
}  // namespace cmapsim
