// Takes a cluster of real daemons through the steps of its plan. It judges nothing: the world's
// trace gets the events (sim/trace/cluster/events.h).
#pragma once

namespace cmapsim {
inline namespace init {

// In the first process. Returns the exit status, which is 0 whatever corosync does.
[[nodiscard]] int RunClusterSteps();

}  // namespace init
}  // namespace cmapsim
