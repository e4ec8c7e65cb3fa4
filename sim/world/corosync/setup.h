// What a world needs to run a real corosync: the build, its configuration, and the nodes.
//
//   const auto setup = SetUpCorosync(*build, ClusterConfigurationOf({"node1"}, 1, ""));
//   setup->FileOf(0);
//
// A daemon reads the user's configuration as it is. What is added after it keeps the daemon's log
// and state in the world, and its watchdog off.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/nodelist.h"

namespace cmapsim {
inline namespace corosync {

struct CorosyncSetup {
  CorosyncBuild build;
  std::string shim;               // the library that injects faults of the service
  std::string configuration;      // of all nodes
  std::vector<ListedNode> nodes;  // a program runs on the first
  std::vector<std::string> own;   // sections for each node alone
  std::string file = {};          // that of --config, if the configuration is from there

  // The corosync.conf with which a node begins.
  [[nodiscard]] std::string FileOf(size_t node) const { return configuration + own.at(node); }
  // Adds a node that is not in the nodelist. Without an address it gets one.
  void AddHost(const std::string& name, const std::string& address = {});
  // Adds each node that the plan puts into the nodelist with `reload`, and then starts.
  void AddJoiningNodes(const Plan& plan);
};

// Returns the text of a corosync.conf with the changes of a `reload` step.
[[nodiscard]] std::string Reloaded(const std::string& configuration, const Step& reload);

// Makes the setup from a build and the text of a corosync.conf. It starts nothing.
[[nodiscard]] ErrorOr<CorosyncSetup> SetUpCorosync(const CorosyncBuild& build,
                                                   const std::string& configuration);

// Returns the setup for a program or a test with this plan, which may choose another cluster. Fails
// if a real corosync cannot run the plan.
[[nodiscard]] ErrorOr<CorosyncSetup> SetupForPlan(CorosyncSetup setup, const Plan& plan);

// Encodes the setup as environment variables, for a test program that starts its worlds itself.
[[nodiscard]] std::vector<std::string> VariablesOf(const CorosyncSetup& setup);
// Decodes the variables of VariablesOf. Returns nothing if one of them is not set.
[[nodiscard]] std::optional<CorosyncSetup> SetupFromEnvironment();

}  // namespace corosync
}  // namespace cmapsim
