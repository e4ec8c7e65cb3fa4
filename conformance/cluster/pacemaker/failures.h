// The failures that an administrator asks about: each alone, or several that are generated.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/resource_states.h"

namespace cmapsim {
inline namespace cluster {

// One failure, such as the death of a node: its name, and the step that injects it.
struct ClusterFailure {
  std::string kind;  // the kind of the failure's row: "{} dies"
  ClusterStep step;
  int node = kNoNode;  // the node whose name replaces the braces
};

// Lists the failures of the plan's single nodes, links, disks and resources. `placed`: where the
// resources run beforehand. A resource not in it fails wherever it runs.
[[nodiscard]] std::vector<ClusterFailure> SingleFailures(const ClusterPlan& plan,
                                                         const ResourceStates& placed);
// Adds two to four failures to the plan's steps, and repairs some. Each is one of SingleFailures,
// or kills corosync or one of the plan's programs.
[[nodiscard]] ClusterPlan WithGeneratedFailures(ClusterPlan plan, uint64_t seed,
                                                const std::vector<Verb>& left_out = {});

}  // namespace cluster
}  // namespace cmapsim
