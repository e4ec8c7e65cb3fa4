// The service cfg: see connections.h.
#include <arpa/inet.h>
#include <corosync/cfg.h>

#include <cstring>

#include "sim/api/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

cs_error_t GetAddresses(uint32_t id, std::span<corosync_cfg_node_address_t> out, int& count) {
  const ListedNode* const node = TheCluster().Find(id == 0 ? TheCluster().local_id : id);
  if (node == nullptr) return CS_ERR_NOT_EXIST;
  count = 0;
  for (const auto& [number, link] : node->links) {
    if (count == std::ssize(out)) break;
    corosync_cfg_node_address_t& one = out[count++] = {};
    sockaddr_in four = {};
    sockaddr_in6 six = {};
    if (inet_pton(four.sin_family = AF_INET, link.address.c_str(), &four.sin_addr) == 1) {
      std::memcpy(one.address, &four, one.address_length = sizeof four);
    } else {
      inet_pton(six.sin6_family = AF_INET6, link.address.c_str(), &six.sin6_addr);
      std::memcpy(one.address, &six, one.address_length = sizeof six);
    }
  }
  return CS_OK;
}

cs_error_t GetNodeStatus(uint32_t id, corosync_cfg_node_status_version_t version, void* out) {
  constexpr unsigned kMtuOfEthernet = 1397;  // what knet leaves of it
  const ListedNode* const node = TheCluster().Find(id);
  if (out == nullptr || version != CFG_NODE_STATUS_V1) return CS_ERR_INVALID_PARAM;
  if (node == nullptr) return CS_ERR_FAILED_OPERATION;
  auto& status = *static_cast<corosync_cfg_node_status_v1*>(out) = {};
  status.version = version;
  status.nodeid = id;
  status.reachable = 1;
  for (const auto& [number, own] : TheCluster().Find(TheCluster().local_id)->links) {
    if (!node->links.contains(number)) continue;
    corosync_knet_link_status_v1& link = status.link_status[number];
    link.enabled = link.connected = 1;
    link.mtu = kMtuOfEthernet;
    own.address.copy(link.src_ipaddr, CFG_MAX_HOST_LEN - 1);
    node->links.at(number).address.copy(link.dst_ipaddr, CFG_MAX_HOST_LEN - 1);
  }
  return CS_OK;
}

}  // namespace

Functions CfgFunctions() {
  return {
      CMAPSIM_COMMON_CALLS(corosync_cfg),
      CMAPSIM_SERVED(corosync_cfg_initialize, (auto handle, auto),
                     OpenConnection(function, handle, {})),
      CMAPSIM_ASKED(corosync_cfg_local_get, (auto handle, auto id), *id = TheCluster().local_id,
                    CS_OK),
      CMAPSIM_ASKED(corosync_cfg_get_node_addrs,
                    (auto handle, auto id, auto most, auto count, auto out),
                    GetAddresses(id, {out, most}, *count)),
      CMAPSIM_ASKED(corosync_cfg_node_status_get, (auto handle, auto id, auto version, auto out),
                    GetNodeStatus(id, version, out)),
      // Nobody asks a healthy cluster to shut down.
      CMAPSIM_ASKED(corosync_cfg_trackstart, (auto handle, auto), CS_OK),
      CMAPSIM_ASKED(corosync_cfg_trackstop, (auto handle), CS_OK),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
