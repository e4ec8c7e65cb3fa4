// What the command, the first process of the real corosync (corosync_service.h) and the shim in its
// daemon (conformance/targets/shim/world_shim.cc) share. It outlives a daemon that is killed.
//
//   CorosyncStateOf(TheMemory()).lasting.restart_after_ns
#pragma once

#include <cstdint>

#include "sim/core/time.h"
#include "sim/service/server/server_faults.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

// In a daemon's environment: its shim serves the program of the world.
inline constexpr char kServesWorld[] = "CMAPSIM_SERVES_WORLD";

// The shared state of the real corosync that serves a program. It is all zeros at first.
struct CorosyncState {
  // Set by the outside.
  FixedPath daemon;     // empty: the service is the simulated one
  FixedPath libraries;  // for LD_LIBRARY_PATH
  FixedPath shim;

  // Set by the first process.
  bool prepares;    // a new daemon does not have the plan's first keys yet
  bool wants_keys;  // the program has ended: the shim stores the keys at the next request
  Nanos sync_begin;
  Nanos sync_end;
  Nanos last_signal;  // when the plan sends its last signal; 0: it sends none

  // Set by the shim.
  bool attached;  // the shim intercepts the daemon's calls of libqb
  bool raised;    // a fault has killed or stopped the daemon, unseen by the first process so far
  server::PersistentCounters lasting;
};
static_assert(sizeof(CorosyncState) <= sizeof(WorldMemory::service));

// The CorosyncState within the world's shared memory.
[[nodiscard]] inline CorosyncState& CorosyncStateOf(WorldMemory& world) {
  return *reinterpret_cast<CorosyncState*>(world.service.data());
}
// Whether the world's service is the real corosync, and not the simulated one.
[[nodiscard]] inline bool HasCorosync(const WorldMemory& world = TheMemory()) {
  return !reinterpret_cast<const CorosyncState*>(world.service.data())->daemon.empty();
}

}  // namespace init
}  // namespace cmapsim
