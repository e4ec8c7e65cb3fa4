// How much redundancy a cluster has, by its votes and by where pacemaker could run its resources.
//
//   SparesOf(files, answer)[1] == "single points of failure: corosync has only one link; ..."
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/scheduler_answer.h"
#include "conformance/cluster/table/user_files.h"

namespace cmapsim {
inline namespace cluster {

// At most two lines for the user: on spare votes, and on single points of failure. `answer` comes
// from a run without any failure.
[[nodiscard]] std::vector<std::string> SparesOf(const UserFiles& files,
                                                const SchedulerAnswer& answer);

}  // namespace cluster
}  // namespace cmapsim
