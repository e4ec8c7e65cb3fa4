// What the nodes need for pacemaker, sbd and a quorum device (sim/cluster/plan/services.h), and
// what this machine must have for that.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/settings.h"
#include "sim/core/error_or.h"
#include "sim/corosync/nodelist.h"

namespace cmapsim {
inline namespace cluster {

struct StackSetup {
  std::vector<std::string> variables = {};
  std::vector<PlannedFile> files = {};
  std::vector<std::string> shared = {};  // directories
  std::vector<std::string> secrets = {};
  bool needs_certificates = false;
};

// `settings`: of the nodes' corosync.conf.
[[nodiscard]] ErrorOr<StackSetup> SetUpStack(const ClusterPlan& plan,
                                             const std::vector<Setting>& settings,
                                             const std::vector<ListedNode>& nodes);

// The paths of the stack's programs that the plan needs.
[[nodiscard]] std::vector<std::string> ProgramsOfStack(const ClusterPlan& plan);

// Fails if a program that the plan needs is missing.
[[nodiscard]] ErrorOr<void> CheckPackages(const ClusterPlan& plan);

// Fails if a package is missing, or if this pacemaker cannot read the CIB. Returns notes.
[[nodiscard]] ErrorOr<std::vector<std::string>> CheckStack(const ClusterPlan& plan);

}  // namespace cluster
}  // namespace cmapsim
