// The failures that an administrator asks about: each alone, or several that are generated.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/resource_states.h"

namespace cmapsim {
inline namespace cluster {

struct ClusterFailure {
  std::string kind;  // the kind of the failure's row: "{} dies"
  ClusterStep step;
  int node = kNoNode;  // the node whose name replaces the braces
};

// `placed`: where the resources run beforehand. A resource not in it fails wherever it runs.
[[nodiscard]] std::vector<ClusterFailure> SingleFailures(const ClusterPlan& plan,
                                                         const ResourceStates& placed);
// Adds two to four failures to the plan's steps, and repairs some. Each is one of SingleFailures,
// or kills corosync or one of the plan's programs.
[[nodiscard]] ClusterPlan WithGeneratedFailures(ClusterPlan plan, uint64_t seed,
                                                const std::vector<Verb>& left_out = {});

}  // namespace cluster
}  // namespace cmapsim
