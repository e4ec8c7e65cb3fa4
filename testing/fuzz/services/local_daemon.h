// Runs the model of cfg, CPG, quorum and votequorum (sim/service/model) on the virtual host of a
// fuzzer.
#pragma once

#include <functional>

#include "sim/core/time.h"
#include "sim/service/model/daemon.h"

namespace cmapsim {
inline namespace fuzz {

// How this part reaches the program's connections.
struct DaemonBinding {
  model::Environment* environment;
  void (*after_death)();
  void (*before_timer)();
};

// Call this before each run.
void ResetDaemon(const DaemonBinding& binding);
// From now until the end of the run, the model follows the service.
void FollowMembership();
// Requires FollowMembership.
[[nodiscard]] model::Daemon& TheDaemon();
[[nodiscard]] inline model::Groups& TheGroups() { return TheDaemon().groups(); }
// This works before FollowMembership too.
[[nodiscard]] const model::ClusterView& TheCluster();

// Calls the function at that time. A stopped service postpones it.
void RunAt(Nanos at_ns, std::function<void()> function);
// The same for a timer of the service's present process.
void SetServiceTimer(Nanos at_ns, std::function<void()> function);

}  // namespace fuzz
}  // namespace cmapsim
