// What the steps of a plan have done to a resource, a fence device or a disk.
//
//   FaultAfter(plan, steps_taken, "db", "stop", node).hangs
#pragma once

#include <optional>
#include <string_view>

#include "sim/cluster/plan/cluster_plan.h"

namespace cmapsim {
inline namespace plan {

struct PartFault {
  bool fails = false;
  bool hangs = false;
  Nanos delay = 0;
  bool operator==(const PartFault&) const = default;
};

// Whether the step is about this primitive or disk.
[[nodiscard]] bool NamesPart(const ClusterPlan& plan, const ClusterStep& step,
                             std::string_view part);
// Whether it makes a resource fail once, and leaves its operations as they are.
[[nodiscard]] bool CrashesResource(const ClusterPlan& plan, const ClusterStep& step,
                                   std::string_view part);
// The last of the first `steps` that injects a fault into the operation on the node, or repairs it.
[[nodiscard]] std::optional<size_t> StepOfFault(const ClusterPlan& plan, size_t steps,
                                                std::string_view part, std::string_view operation,
                                                int node);
// The fault of that step.
[[nodiscard]] PartFault FaultAfter(const ClusterPlan& plan, size_t steps, std::string_view part,
                                   std::string_view operation, int node);

}  // namespace plan
}  // namespace cmapsim
