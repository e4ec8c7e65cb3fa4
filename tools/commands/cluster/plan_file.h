// A cluster's plan as the user gave it.
//
//   const auto file = ReadClusterPlan("a.yaml");
//   SayNotes(*file, builds);
#pragma once

#include <string>

#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/runner/cluster_run.h"
#include "sim/core/error_or.h"
#include "sim/plan/cluster/cluster_plan.h"

namespace cmapsim {
inline namespace tools {

struct ClusterPlanFile {
  ClusterPlan plan;
  PlanSource source;
};
[[nodiscard]] ErrorOr<ClusterPlanFile> ReadClusterPlan(const std::string& path);

// Prints a note for each part of the plan that will not have its likely intended effect.
void SayNotes(const ClusterPlanFile& file, const Builds& builds);

}  // namespace tools
}  // namespace cmapsim
