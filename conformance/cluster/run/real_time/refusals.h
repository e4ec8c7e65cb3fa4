// Which plans can run with real processes on the machine's clock (sim/cluster/init/real).
#pragma once

#include "conformance/cluster/plan/plan_source.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// Fails if the plan cannot run so. The error names its first part that only the simulator can do.
[[nodiscard]] ErrorOr<void> CheckRealTime(const ClusterPlan& plan, const PlanSource& source = {});

}  // namespace cluster
}  // namespace cmapsim
