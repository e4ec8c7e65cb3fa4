// Finds by bisection how long a pause or a cut can last, and how slow sbd's disks can be, without
// fencing.
#pragma once

#include <vector>

#include "conformance/cluster/run/cluster_run.h"
#include "conformance/cluster/table/failure_rows.h"
#include "conformance/cluster/table/user_files.h"
#include "conformance/search/limits.h"

namespace cmapsim {
inline namespace cluster {

// Runs those bisections. `nodes`: the nodes that pause and are cut off, in turns. Fails if a run is
// not judged, or if the limits stop it.
[[nodiscard]] ErrorOr<std::vector<Margin>> FindMargins(const UserFiles& files,
                                                       const std::vector<int>& nodes,
                                                       const Builds& builds,
                                                       const SearchLimits& limits);

}  // namespace cluster
}  // namespace cmapsim
