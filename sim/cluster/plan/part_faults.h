// The faults that a plan's steps have injected into a *part*: a resource, a fence device or a disk.
//
//   FaultAfter(plan, steps_taken, "db", "stop", node).hangs
#pragma once

#include <optional>
#include <string_view>

#include "sim/cluster/plan/cluster_plan.h"

namespace cmapsim {
inline namespace plan {

// How an operation of a part misbehaves. By default it works.
struct PartFault {
  bool fails = false;
  bool hangs = false;
  Nanos delay = 0;
  bool operator==(const PartFault&) const = default;
};

// Whether the step is about this primitive or disk.
[[nodiscard]] bool NamesPart(const ClusterPlan& plan, const ClusterStep& step,
                             std::string_view part);
// Whether the step makes this resource fail once, without a lasting fault in its operations.
[[nodiscard]] bool CrashesResource(const ClusterPlan& plan, const ClusterStep& step,
                                   std::string_view part);
// The index of the last step, among the first `steps`, that injects a fault into this operation of
// the part on the node, or repairs it.
[[nodiscard]] std::optional<size_t> StepOfFault(const ClusterPlan& plan, size_t steps,
                                                std::string_view part, std::string_view operation,
                                                int node);
// The fault that this operation of the part has on the node after the first `steps` steps.
[[nodiscard]] PartFault FaultAfter(const ClusterPlan& plan, size_t steps, std::string_view part,
                                   std::string_view operation, int node);

}  // namespace plan
}  // namespace cmapsim
