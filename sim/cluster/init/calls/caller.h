// Clients of a node's corosync. Each function turns the calling process into one, and never
// returns.
#pragma once

#include <string>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace init {

// Makes the calls of a step (sim/cluster/plan/client_calls.h), and records a line for each.
[[noreturn]] void BecomeCaller(int node, const std::string& calls, int step);

// The quorum device of the model `cmapsim`. It votes for the membership that has the first node.
// `is_calling` is true while it waits for an answer of the daemon.
[[noreturn]] void BecomeDevice(Nanos interval, bool& is_calling);

// Feeds the node's watchdog six times per `timeout`, as long as the node is quorate and gets its
// own CPG messages back. The first feeding starts the watchdog.
[[noreturn]] void BecomeWatchdogFeeder(int node, Nanos timeout);

}  // namespace init
}  // namespace cmapsim
