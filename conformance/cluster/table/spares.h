// How much redundancy a cluster has, by its votes and by where pacemaker could run its resources.
//
//   SparesOf(files, at_rest)[1] == "no spare: corosync has only one link; ..."
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/table/user_files.h"

namespace cmapsim {
inline namespace cluster {

// At most two lines for the user: on spare votes, and on single points of failure. `at_rest`: a run
// without any failure.
[[nodiscard]] std::vector<std::string> SparesOf(const UserFiles& files,
                                                const ClusterTrace& at_rest);

}  // namespace cluster
}  // namespace cmapsim
