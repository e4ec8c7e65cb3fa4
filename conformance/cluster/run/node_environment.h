// The environment of the processes on a cluster's nodes.
//
// Each directory of PATH in which a program is not found costs a system call, and so virtual time,
// which can decide a race. So only a plan with commands of its own gets the caller's PATH and HOME.
// Other plans get a fixed PATH, which finds the same programs of pacemaker as the caller's does.
#pragma once

#include <string>
#include <vector>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/world/corosync/build.h"

namespace cmapsim {
inline namespace cluster {

// Returns the variables as "NAME=value".
[[nodiscard]] std::vector<std::string> VariablesOfNodes(const ClusterPlan& plan,
                                                        const CorosyncBuild& corosync,
                                                        bool is_sanitized = false);

}  // namespace cluster
}  // namespace cmapsim
