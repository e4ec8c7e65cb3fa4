// Writes corosync.conf and its key, for every daemon that cmapsim starts. Later sections of the
// file change what earlier ones say, so callers append what they need.
//
//   ConfigurationOf({{"node1", {"127.0.0.1"}}}, "") + ContainmentSections("/run/cmapsim")
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace corosync {

inline constexpr char kConfigurationPath[] = "/etc/corosync/corosync.conf";

// Has the text of --config for a test program with the simulated corosync.
inline constexpr char kConfigurationVariable[] = "CMAPSIM_SIMULATED_CONFIGURATION";

// Lines for the section `totem`.
inline constexpr std::string_view kWithoutEncryption =
    "  crypto_cipher: none\n  crypto_hash: none\n";
inline constexpr std::string_view kWithEncryption =
    "  crypto_cipher: aes256\n  crypto_hash: sha256\n";

// A node to be written into the nodelist.
struct ConfiguredNode {
  std::string name;
  std::vector<std::string> addresses;  // by ring
};

// Returns the sections `totem` and `nodelist`. `encryption` has lines for `totem`; if it is empty,
// encryption is off.
[[nodiscard]] std::string ConfigurationOf(const std::vector<ConfiguredNode>& nodes,
                                          std::string_view encryption,
                                          std::string_view transport = "knet");
// Like ConfigurationOf, but with votequorum, and for nodes with the addresses 10.0.RING.NODE.
[[nodiscard]] std::string ClusterConfigurationOf(const std::vector<std::string>& names, int rings,
                                                 std::string_view encryption);

// Returns sections that keep the daemon from affecting the machine. It logs to standard error and
// keeps its state in this directory. It gets no cgroup, and above all no watchdog, which it would
// start by itself. `system`: more lines for that section.
[[nodiscard]] std::string ContainmentSections(std::string_view state_directory,
                                              std::string_view system = {});
// The line of the section `system` that chooses how clients talk to the daemon.
[[nodiscard]] std::string TransportLine(Transport transport);

// The fixed content of the file `authkey`. Any key will do on a network that nobody else can reach.
[[nodiscard]] std::string AuthKey();

}  // namespace corosync
}  // namespace cmapsim
