// A cluster's plan as text (docs/clusters/reference/cluster-plans.md).
//
//   auto plan = ParseClusterPlan(text, "a.yaml", names_in);   // the error names line and column
//   ParseClusterPlan(FormatClusterPlan(*plan), ...) == plan
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/plan/plan_source.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

inline constexpr int kMostPlannedNodes = 64;

// Gives the names of the nodes in the corosync.conf at a path. The error has that path.
using NodeNameReader = std::function<ErrorOr<std::vector<std::string>>(const std::string& path)>;

// Parses and validates a plan in YAML. `source`, if given, gets the line numbers of its parts.
[[nodiscard]] ErrorOr<ClusterPlan> ParseClusterPlan(std::string_view text, const std::string& file,
                                                    const NodeNameReader& names_in,
                                                    PlanSource* source = nullptr);
// Whether the text is a YAML map with `nodes` or `configuration`, however wrong the rest may be.
[[nodiscard]] bool IsClusterPlan(std::string_view text);

[[nodiscard]] std::string FormatClusterPlan(const ClusterPlan& plan);
// The text as a YAML scalar, quoted and escaped where necessary.
[[nodiscard]] std::string FormatScalar(std::string_view text);
// The syntax of a kind of step, for help: "`kill: NODES`, optionally `unsynced: kept or lost`".
[[nodiscard]] std::string FormatUsage(const StepRow& row);
// What follows the verb of a step: "[alpha, beta], for: 9s".
[[nodiscard]] std::string FormatDetails(const ClusterPlan& plan, const ClusterStep& step);

}  // namespace cluster
}  // namespace cmapsim
