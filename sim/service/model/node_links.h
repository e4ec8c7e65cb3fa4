// cfg's answers about the nodes' addresses and links. A link is connected while its node is a
// member.
#pragma once

#include <corosync/cfg.h>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/service/model/membership.h"

namespace cmapsim::model {

struct LinkAddress {
  int family = 0;
  std::array<uint8_t, 16> bytes = {};  // an in_addr or an in6_addr
};
// The id 0 means the local node. Returns nothing if the node is not in the nodelist.
[[nodiscard]] std::optional<std::vector<LinkAddress>> AddressesOfNode(const Membership& membership,
                                                                      uint32_t id);

// `status` is unchanged after an error.
[[nodiscard]] cs_error_t GetNodeStatus(const Membership& membership, uint32_t id,
                                       corosync_cfg_node_status_v1& status);

struct RingStatus {
  std::string name;
  std::string status;
};
// One for each link of the local node.
[[nodiscard]] std::vector<RingStatus> StatusOfRings(const Membership& membership);

}  // namespace cmapsim::model
