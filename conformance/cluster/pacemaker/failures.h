// The failures that an administrator asks about: each alone, or several that are generated.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/resource_states.h"

namespace cmapsim {
inline namespace cluster {

struct ClusterFailure {
  std::string kind;  // of its row: "{} dies"
  ClusterStep step;
  int node = kNoNode;  // whose name replaces the braces
};

// `placed`: where the resources run before. One that is not there fails wherever it runs.
[[nodiscard]] std::vector<ClusterFailure> SingleFailures(const ClusterPlan& plan,
                                                         const ResourceStates& placed);
// Adds two to four of them to the plan's steps, or kills of corosync and of the plan's programs,
// and repairs some.
[[nodiscard]] ClusterPlan WithGeneratedFailures(ClusterPlan plan, uint64_t seed,
                                                const std::vector<Verb>& left_out = {});

}  // namespace cluster
}  // namespace cmapsim
