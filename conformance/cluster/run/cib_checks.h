// Asks this machine's pacemaker what it makes of the user's CIB. Its tools get only files in
// memory, and reach no cluster.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/cib.h"

namespace cmapsim {
inline namespace cluster {

// Notes on each property, and each of its values, that this pacemaker ignores.
[[nodiscard]] std::vector<std::string> NotesOnProperties(const Cib& cib);

// Notes on the resources that crm_simulate treats differently in `rewritten`, the CIB with
// cmapsim's agents, than in `cib`, if all nodes are online and have run nothing yet.
[[nodiscard]] std::vector<std::string> NotesOnRewriting(const ClusterPlan& plan, const Cib& cib,
                                                        const std::string& rewritten);

}  // namespace cluster
}  // namespace cmapsim
