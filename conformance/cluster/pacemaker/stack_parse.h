// Reads what a plan has beside corosync: power, disks, sbd, the CIB and a quorum device.
#pragma once

#include <string>

#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/text/plan_fields.h"

namespace cmapsim {
inline namespace cluster {

// The plan has its nodes, hosts and settings of corosync.
void ReadStack(const FieldMap& map, PlanSource& source, ClusterPlan& plan);
// For `fail`, `hang`, `slow` and `repair`.
void ReadPartOfStep(const YamlNode& value, const FieldMap& map, const ClusterPlan& plan,
                    ClusterStep& step);
[[nodiscard]] bool IsIpAddress(const std::string& text);

}  // namespace cluster
}  // namespace cmapsim
