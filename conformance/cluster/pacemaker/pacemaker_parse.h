// Reads what a plan has beside corosync: power, disks, sbd, the CIB and a quorum device.
#pragma once

#include <string>

#include "conformance/cluster/plan/plan_fields.h"
#include "conformance/cluster/plan/plan_source.h"

namespace cmapsim {
inline namespace cluster {

// Reads those fields from the plan's top-level map into `plan`, which must already have its nodes,
// hosts and settings of corosync.
void ReadPacemaker(const FieldMap& map, PlanSource& source, ClusterPlan& plan);
// Reads the name of one of the plan's resources, fence devices or disks, or throws a Mistake.
[[nodiscard]] std::string ReadPart(const YamlNode& node, const ClusterPlan& plan);
// Reads the name of an operation that this resource or fence device has, or throws a Mistake.
[[nodiscard]] std::string ReadOperationOf(const std::string& part, const YamlNode& node,
                                          const ClusterPlan& plan);
[[nodiscard]] bool IsIpAddress(const std::string& text);

}  // namespace cluster
}  // namespace cmapsim
