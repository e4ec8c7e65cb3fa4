// Reads what a plan has beside corosync: power, disks, sbd, the CIB and a quorum device.
#pragma once

#include <string>

#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/text/plan_fields.h"

namespace cmapsim {
inline namespace cluster {

// `plan` must already have its nodes, hosts and settings of corosync.
void ReadStack(const FieldMap& map, PlanSource& source, ClusterPlan& plan);
// The name of a resource, a fence device or a disk.
[[nodiscard]] std::string ReadPart(const YamlNode& node, const ClusterPlan& plan);
[[nodiscard]] std::string ReadOperationOf(const std::string& part, const YamlNode& node,
                                          const ClusterPlan& plan);
[[nodiscard]] bool IsIpAddress(const std::string& text);

}  // namespace cluster
}  // namespace cmapsim
