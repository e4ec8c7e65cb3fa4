// One run of a cluster's plan: in a world, and judged.
//
//   const auto builds = FindBuilds({});                  // the machine's corosync
//   const auto plan = ReadClusterPlan("a.yaml");
//   RunCluster(*plan, *builds)->findings();
#pragma once

#include <string>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/settings.h"
#include "sim/core/error_or.h"
#include "tools/commands/command_line.h"
#include "tools/commands/world/real_corosync.h"

namespace cmapsim::inline tools {

struct BuildOptions {
  std::string corosync = kMachinesCorosync;
  std::string other = {};  // empty: the same
};
void AddBuildOptions(CommandLine& line, BuildOptions& options);

struct Builds {
  RealCorosync first;
  RealCorosync other;
  bool has_other = false;
  // corosync can be built without these.
  bool has_udpu = true;
  bool runs_unencrypted = true;
  std::string sha256 = {};  // of the first daemon
  std::string words = {};   // the options that name them, each after a space
};
[[nodiscard]] ErrorOr<Builds> FindBuilds(const BuildOptions& options);

[[nodiscard]] ErrorOr<ClusterPlan> ReadClusterPlan(const std::string& path);
[[nodiscard]] ErrorOr<ClusterRules> RulesOfPlan(const ClusterPlan& plan, const Builds& builds);

// Fails if the cluster does not form, and says what was waited for. `log`: a path for the world's.
[[nodiscard]] ErrorOr<ClusterTrace> RunCluster(const ClusterPlan& plan, const Builds& builds,
                                               const std::string& log = {});

}  // namespace cmapsim::tools
