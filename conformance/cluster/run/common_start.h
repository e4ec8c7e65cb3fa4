// Plans that begin alike are run once up to there. The world is saved as a checkpoint
// (sim/world/kernel/checkpoint/checkpoint.h), and each run goes on from that with the trace that it
// would have from nothing.
//
// A *place* is where that can be. At the place 0 the cluster has formed. At the place n the nth
// step has waited for its moment, and is about to act.
#pragma once

#include <optional>
#include <string>

#include "conformance/cluster/run/checkpoint_store.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/core/error_or.h"
#include "sim/world/world.h"

namespace cmapsim {
inline namespace cluster {

// The last place up to which two plans are the same, and at which a cluster is mostly at rest.
[[nodiscard]] std::optional<int> CommonCheckpoint(const ClusterPlan& plan,
                                                  const ClusterPlan& other);

// Where a run looks for checkpoints, and where it saves one. A store is for one set of builds.
struct CommonStart {
  CheckpointStore* store = nullptr;  // null: the run begins from nothing
  std::optional<int> place = {};     // later runs can use a checkpoint from here
};

// How one run has used the checkpoints.
struct CheckpointUse {
  std::optional<int> place = {};  // the place from which the run resumed
  std::string obstacle = {};      // why a checkpoint could not be saved or restored
};

// Like RunWorld, but resumes from the last place for which the store has a checkpoint. `plan` is
// the scenario's, before its files were read.
[[nodiscard]] ErrorOr<RunResult> RunFromCommonStart(const CommonStart& start,
                                                    const ClusterPlan& plan, WorldSpec spec,
                                                    const ClusterScenario& scenario,
                                                    const World::Follower& follows,
                                                    CheckpointUse& taken);

}  // namespace cluster
}  // namespace cmapsim
