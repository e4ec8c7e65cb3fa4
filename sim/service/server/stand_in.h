// A stand-in for the program corosync: takes its command line and serves CMAP alone.
//
//   corosync -f -c corosync.conf     # in the foreground, until it is ended
//   corosync -v
//
// It reads only `qb_ipc_type` from the configuration; the keys are those of a fresh corosync. So
// whatever starts a daemon can start cmapsim's service in its place.
#pragma once

#include <vector>

#include "sim/plan/fault.h"

namespace cmapsim::server {

// The stand-in's main function; returns the exit status. Tests pass `faults` for a faulty daemon.
[[nodiscard]] int RunStandIn(int argc, char** argv, const std::vector<Fault>& faults = {});

}  // namespace cmapsim::server
