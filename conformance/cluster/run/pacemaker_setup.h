// What the nodes need to run pacemaker (sim/cluster/plan/services.h), and what this machine must
// have. Here "pacemaker" includes sbd and a quorum device.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/plan/settings.h"
#include "sim/core/error_or.h"
#include "sim/world/corosync/nodelist.h"

namespace cmapsim {
inline namespace cluster {

// The environment variables, files and shared directories that the nodes get for pacemaker.
struct PacemakerSetup {
  std::vector<std::string> variables = {};
  std::vector<PlannedFile> files = {};
  std::vector<std::string> shared = {};  // directories
  std::vector<std::string> secrets = {};
  bool needs_certificates = false;
};

// Computes the setup for a plan, and writes nothing. `settings`: of the nodes' corosync.conf.
[[nodiscard]] ErrorOr<PacemakerSetup> SetUpPacemaker(const ClusterPlan& plan,
                                                     const std::vector<Setting>& settings,
                                                     const std::vector<ListedNode>& nodes);

// The paths of pacemaker's programs that the plan needs.
[[nodiscard]] std::vector<std::string> PacemakerPrograms(const ClusterPlan& plan);

// Fails if a program that the plan needs is missing.
[[nodiscard]] ErrorOr<void> CheckPackages(const ClusterPlan& plan);

// Fails if a package is missing, or if this pacemaker cannot read the CIB. Otherwise returns notes
// for the user on how the simulation differs from the CIB. The tools that it asks get only files in
// memory, and reach no cluster.
[[nodiscard]] ErrorOr<std::vector<std::string>> CheckPacemaker(const ClusterPlan& plan);

}  // namespace cluster
}  // namespace cmapsim
