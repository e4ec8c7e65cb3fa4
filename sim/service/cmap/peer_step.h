// Carries out one step of a plan that is not the client's: a step of a peer, of the service itself,
// or of the cluster.
//
//   SetFirstStatistics(service, plan);
//   service.Connect(kPeer);
//   const CsError result = CarryOut(service, kPeer, step);
//
// The caller must carry out steps that need time or a process: `sync`, `service`, signals and input
// are not supported here.
#pragma once

#include "sim/plan/plan.h"
#include "sim/service/cmap/service.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

// Applies the step to the service, and returns its result. `first_peer` is already connected. The
// connections of the other peers are numbered downwards from it.
[[nodiscard]] CsError CarryOut(Service& service, ConnectionId first_peer, const Step& step);

// Sets those of a plan's initial keys that belong to the statistics map. FirstKeysOf (store.h)
// returns those of the ordinary map.
void SetFirstStatistics(Service& service, const Plan& plan);

}  // namespace cmapsim::cmap
