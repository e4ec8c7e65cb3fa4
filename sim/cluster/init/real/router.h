// The network of a cluster in real time. Each node has an interface eth0, whose other end is in the
// sandbox. A process there routes their packets, with the faults of TheNetwork().links. Nothing is
// routed to any other address. All interfaces have one hardware address, so there is no ARP.
#pragma once

#include <sys/types.h>

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace init {

// Commands of ip(8), run in the sandbox, that create eth0 in the namespace of `process`.
[[nodiscard]] std::string CommandsToConnect(int node, pid_t process);
// Commands of ip(8), run on the node, that add or remove its addresses and routes.
[[nodiscard]] std::string CommandsOfInterface(int node, bool is_down);
// Runs `ip -batch` in the caller's network namespace.
[[nodiscard]] ErrorOr<void> RunIp(const std::string& commands);

// The lines of /etc/hosts that name the cluster's machines.
[[nodiscard]] std::string HostsOfCluster();

// Forks the routing process, which ends with the sandbox, and returns its pid.
[[nodiscard]] ErrorOr<pid_t> StartRouter();

}  // namespace init
}  // namespace cmapsim
