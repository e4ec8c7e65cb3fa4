// The nodes of a corosync.conf, with the addresses that they have in a world.
//
//   NodesOf(configuration).front().name == "node1"
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace corosync {

struct NodeAddress {
  std::array<uint8_t, 16> ip = {};  // IPv4 is mapped into IPv6: ::ffff:10.0.0.1
  std::string name = {};            // if the file has a name in place of the address
};

// One `node` section of the nodelist.
struct ListedNode {
  std::string name = {};
  uint32_t id = 0;
  std::vector<NodeAddress> addresses = {};  // by ring
};

// Whether the host names in this corosync.conf stand for IPv6 addresses.
[[nodiscard]] bool UsesIpv6(std::string_view configuration);
// Converts the value of a ringX_addr to an address. An IP address stays as it is; a host name gets
// 10.0.RING.NUMBER, or fd00:0:0:RING::NUMBER.
[[nodiscard]] NodeAddress AddressOf(const std::string& text, size_t ring, size_t number,
                                    bool is_ipv6 = false);

// Parses the nodelist; without one, returns a single default node. Nodes without a name or an id
// get the one that corosync gives them.
[[nodiscard]] std::vector<ListedNode> NodesOf(std::string_view configuration);
[[nodiscard]] std::vector<std::string> NamesInNodelist(std::string_view configuration);

// Returns the configuration with some nodes commented out: in each nodelist, those whose positions
// are bits of `unlisted`. Other nodes that it commented out before are restored. All lines keep
// their numbers.
[[nodiscard]] std::string WithUnlisted(std::string_view configuration, uint64_t unlisted);

}  // namespace corosync
}  // namespace cmapsim
