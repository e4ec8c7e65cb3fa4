#include "sim/cluster/plan/part_faults.h"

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

std::optional<size_t> StepOfFault(const ClusterPlan& plan, size_t steps, std::string_view part,
                                  std::string_view operation, int node) {
  while (steps-- > 0) {
    const ClusterStep& step = plan.steps[steps];
    if (!NamesPart(plan, step, part) || CrashesResource(plan, step, part)) continue;
    if (step.is_on(node) && (step.operation.empty() || step.operation == operation)) return steps;
  }
  return std::nullopt;
}

PartFault FaultAfter(const ClusterPlan& plan, size_t steps, std::string_view part,
                     std::string_view operation, int node) {
  const std::optional<size_t> index = StepOfFault(plan, steps, part, operation, node);
  if (!index) return {};
  const ClusterStep& step = plan.steps[*index];
  return {step.verb == Verb::kFail, step.verb == Verb::kHang, step.duration};
}

}  // namespace plan
}  // namespace cmapsim
