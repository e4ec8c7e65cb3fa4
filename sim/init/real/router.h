// The network of a cluster in real time. Each node has an interface eth0, whose other end is in the
// sandbox. A process there routes their packets, with the faults of TheNetwork().links. Nothing is
// routed to any other address. All interfaces have one hardware address, so there is no ARP.
#pragma once

#include <sys/types.h>

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace init {

// Commands of ip(8). For the sandbox: gives eth0 to the node in whose namespace `process` is.
[[nodiscard]] std::string CommandsToConnect(int node, pid_t process);
// For the node: its addresses and routes come or go.
[[nodiscard]] std::string CommandsOfInterface(int node, bool is_down);
// In the caller's namespace.
[[nodiscard]] ErrorOr<void> RunIp(const std::string& commands);

// The lines of /etc/hosts.
[[nodiscard]] std::string HostsOfCluster();

// Returns its process, which ends with the sandbox.
[[nodiscard]] ErrorOr<pid_t> StartRouter();

}  // namespace init
}  // namespace cmapsim
