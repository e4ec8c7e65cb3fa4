// Runs a cluster's plan once, and judges the run.
//
//   const auto builds = FindBuilds({});                  // the machine's corosync
//   RunCluster(plan, *builds)->trace.findings();
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/plan/settings.h"
#include "conformance/cluster/run/common_start.h"
#include "sim/core/error_or.h"
#include "sim/world/corosync/build.h"

namespace cmapsim {
inline namespace cluster {

// The builds of corosync that the nodes run: the tested one, and maybe another for mixed clusters.
struct Builds {
  CorosyncBuild first;
  CorosyncBuild other;
  bool has_other = false;
  // corosync can be built without udpu.
  bool has_udpu = true;
  bool has_coverage = false;  // a daemon is built with --coverage
  bool is_sanitized = false;  // a daemon or a library is built with ASan or UBSan
  bool real_time = false;     // the daemons run without the simulator
  std::string sha256 = {};    // of the first daemon
  std::string words = {};     // the options that name the builds, each after a space
  mutable std::optional<std::string> known_version = {};

  // The version of the first daemon. Empty: it is unknown. It is asked for only once, and only on
  // demand, because the daemon, which may be a script, then runs outside a world.
  [[nodiscard]] const std::string& version() const;
};
// The name of the daemon's process, as in StoppedThread::program.
[[nodiscard]] std::string NameOfDaemon(const Builds& builds);
// Locates and inspects the builds that the options name. `option`: the command-line option that has
// named the first build, for messages.
[[nodiscard]] ErrorOr<Builds> FindBuilds(const BuildOptions& options,
                                         const std::string& option = "--corosync");

// Returns what the plan `needs` and the first build is too old for. Empty: there is nothing.
[[nodiscard]] std::string UnmetNeed(const ClusterPlan& plan, const Builds& builds);

struct ClusterRunOptions {
  PlanSource source = {};
  bool logs = false;       // whether to log each system call
  bool is_single = false;  // not part of a search: /tmp and the working directory are the machine's
  // Gets the trace whenever it may have grown. Its verdicts are not yet in the order of time.
  std::function<void(const ClusterTrace&)> follows = {};
  CommonStart start = {};
  WorldWatcher* debugger = nullptr;
};

// The result of RunCluster: the trace with its findings, and why it is incomplete, if it is.
struct ClusterRun {
  ClusterTrace trace;
  std::optional<ClusterProblem> problem;
  std::string log = {};
  CheckpointUse start = {};
  std::string scheduler_output = {};  // as in ClusterJudge
};

// Runs and judges the plan. After Ctrl-C, the result has the events up to then.
[[nodiscard]] ErrorOr<ClusterRun> RunCluster(const ClusterPlan& plan, const Builds& builds,
                                             const ClusterRunOptions& options = {});

}  // namespace cluster
}  // namespace cmapsim
