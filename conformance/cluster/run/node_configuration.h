// The corosync.conf of a cluster's nodes: what the user gives, and what cmapsim must add.
//
//   const auto given = ConfigurationFor(plan, builds);
//   SetupFor(plan, builds, *given)->FileOf(node);
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/run/cluster_run.h"
#include "sim/world/corosync/setup.h"

namespace cmapsim {
inline namespace cluster {

// The corosync.conf with which all nodes begin, without cmapsim's additions.
[[nodiscard]] ErrorOr<std::string> ConfigurationFor(const ClusterPlan& plan, const Builds& builds);
// The corosync setup of all nodes: `configuration`, cmapsim's additions, and each node's settings.
[[nodiscard]] ErrorOr<CorosyncSetup> SetupFor(const ClusterPlan& plan, const Builds& builds,
                                              const std::string& configuration);
// An empty file to put on the nodes for each `logfile` of the configuration, since this machine may
// lack their directories.
[[nodiscard]] std::vector<PlannedFile> LogFilesOf(const std::string& configuration);

}  // namespace cluster
}  // namespace cmapsim
