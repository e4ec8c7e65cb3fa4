// The probe is a test client beside each corosync daemon. It records what the daemon reports about
// quorum and members. It also joins the CPG group `cmapsim`, sends messages there, and records
// those that it receives. A *look* is a numbered request, near the end of a run, to report all it
// sees.
//
//   RunProbe(node, ProbeTraffic::kLittle, state);  // in its own process, until the daemon is gone
#pragma once

#include <signal.h>

#include <cstdint>

#include "sim/cluster/plan/cluster_plan.h"

namespace cmapsim {
inline namespace init {

// Memory that the probe and the first process share.
struct ProbeState {
  // What the probe knows.
  NodeSet members;
  bool quorate;
  NodeSet group;      // nodes with a process in the CPG group
  int64_t got;        // how many intact messages it has received
  bool is_owed;       // its last message has not come back to it
  int answered;       // the last look at which it has asked CMAP
  NodeSet heard;      // nodes whose message for this look has come
  bool device_calls;  // the quorum device of the model `cmapsim` waits for an answer
  // Requests of the first process, which sends kWake after writing them.
  int64_t says;  // how many messages are still to be sent
  int64_t size;  // the bytes of each; 0: varying sizes
  int look;
  bool leaves;  // the probe is to leave the group and exit
};
inline constexpr int kWake = SIGUSR1;

// Runs the node's probe in this process. The caller must have blocked kWake, so that an early one
// neither kills the probe nor is lost.
[[noreturn]] void RunProbe(int node, ProbeTraffic talk, ProbeState& probe_state);

}  // namespace init
}  // namespace cmapsim
