// The initial keys of a corosync that has started with a plan's `cluster`, after all nodes have
// joined. A setting that the model does not use only becomes a key.
#pragma once

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::model {

// Fails if corosync would not start with that cluster, or if it needs what is not simulated.
[[nodiscard]] ErrorOr<void> CheckCluster(const PlannedCluster& cluster);

// Like cmap::FirstKeysOf, but the plan may have a cluster that CheckCluster accepts. The plan's own
// keys then change those of the cluster.
[[nodiscard]] cmap::KeyTable FirstKeysWithCluster(const Plan& plan);

}  // namespace cmapsim::model
