#include "sim/plan/cluster/part_faults.h"

#include <span>

namespace cmapsim {
inline namespace plan {

bool NamesPart(const ClusterPlan& plan, const ClusterStep& step, std::string_view part) {
  const PlannedResource* const resource = plan.FindResource(part);
  return step.is_about_part() &&
         (resource != nullptr ? resource->IsNamedBy(step.part) : step.part == part);
}

bool CrashesResource(const ClusterPlan& plan, const ClusterStep& step, std::string_view part) {
  const PlannedResource* const resource = plan.FindResource(part);
  return step.verb == Verb::kFail && step.operation.empty() && resource != nullptr &&
         !resource->is_fence_device() && resource->IsNamedBy(step.part);
}

PartFault FaultAfter(const ClusterPlan& plan, size_t steps, std::string_view part,
                     std::string_view operation, int node) {
  PartFault fault;
  for (const ClusterStep& step : std::span(plan.steps).first(steps)) {
    if (!NamesPart(plan, step, part) || CrashesResource(plan, step, part)) continue;
    if (step.is_on(node) && (step.operation.empty() || step.operation == operation)) {
      fault = {step.verb == Verb::kFail, step.verb == Verb::kHang, step.duration};
    }
  }
  return fault;
}

}  // namespace plan
}  // namespace cmapsim
