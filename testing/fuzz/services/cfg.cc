// The service cfg: see connections.h.
#include <arpa/inet.h>
#include <corosync/cfg.h>

#include <cstdlib>
#include <cstring>

#include "sim/host/machine/virtual_host.h"
#include "sim/injection/caller.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/cpg_groups.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

bool UsesKnet() { return !TheKeys().Text("totem.transport").starts_with("udp"); }

const ListedNode& LocalNode() { return *TheCluster().Find(TheCluster().local_id); }

// As in libcfg, the count includes the addresses for which there is no space.
cs_error_t GetAddresses(uint32_t id, std::span<corosync_cfg_node_address_t> out, int& count) {
  const ListedNode* const node = TheCluster().Find(id == 0 ? TheCluster().local_id : id);
  if (node == nullptr) return CS_ERR_NOT_EXIST;
  count = static_cast<int>(node->links.size());
  for (const auto& [number, link] : node->links) {
    if (out.empty()) break;
    corosync_cfg_node_address_t& one = out.front();
    one = {};
    out = out.subspan(1);
    sockaddr_in four = {};
    sockaddr_in6 six = {};
    if (inet_pton(AF_INET, link.address.c_str(), &four.sin_addr) == 1) {
      four.sin_family = AF_INET;
      one.address_length = sizeof four;
      std::memcpy(one.address, &four, sizeof four);
    } else {
      inet_pton(AF_INET6, link.address.c_str(), &six.sin6_addr);
      six.sin6_family = AF_INET6;
      one.address_length = sizeof six;
      std::memcpy(one.address, &six, sizeof six);
    }
  }
  return CS_OK;
}

void DescribeKnetLinks(const ListedNode& node, corosync_cfg_node_status_v1& status) {
  // The MTU of a link to another node is Ethernet's MTU minus knet's headers. A node reaches itself
  // only through a loopback, which is link 0.
  const bool is_plain =
      TheKeys().Text("totem.crypto_hash").empty() || TheKeys().Text("totem.crypto_hash") == "none";
  const bool is_local = node.id == TheCluster().local_id;
  const unsigned mtu = is_local ? 65535 : is_plain ? 1446 : 1397;
  for (const auto& [number, own] : LocalNode().links) {
    if (!node.links.contains(number) || (is_local && number > 0)) continue;
    corosync_knet_link_status_v1& link = status.link_status[number];
    link.enabled = 1;
    link.connected = status.reachable;
    link.mtu = mtu;
    own.address.copy(link.src_ipaddr, CFG_MAX_HOST_LEN - 1);
    node.links.at(number).address.copy(link.dst_ipaddr, CFG_MAX_HOST_LEN - 1);
  }
}

// corosync gives the other node's address as the source.
void DescribeUdpLink(const ListedNode& node, corosync_knet_link_status_v1& link) {
  link.enabled = 1;
  link.connected = TheCluster().IsMember(node.id) ? 1 : 0;
  link.mtu = 1410;
  node.links.begin()->second.address.copy(link.src_ipaddr, CFG_MAX_HOST_LEN - 1);
}

cs_error_t GetNodeStatus(std::string_view function, uint64_t handle, uint32_t id,
                         corosync_cfg_node_status_version_t version, void* out) {
  if (out == nullptr || version != CFG_NODE_STATUS_V1) return CS_ERR_INVALID_PARAM;
  return SendRequest(function, handle, [=](ServiceConnection& /*connection*/) {
    const ListedNode* const node = TheCluster().Find(id);
    if (node == nullptr && UsesKnet()) return CS_ERR_FAILED_OPERATION;
    auto& status = *static_cast<corosync_cfg_node_status_v1*>(out);
    status = {};
    status.version = version;
    status.nodeid = id;
    if (node == nullptr) return CS_OK;
    status.reachable = TheCluster().IsMember(id) ? 1 : 0;
    UsesKnet() ? DescribeKnetLinks(*node, status) : DescribeUdpLink(*node, status.link_status[0]);
    return CS_OK;
  });
}

// With knet there is a character for each node: n for this one, 3 if it is connected, 1 if it is
// not, and d if it does not have the link.
std::string StatusOfLink(int number) {
  if (!UsesKnet()) return "OK";
  std::string status;
  for (const ListedNode& node : TheCluster().nodes) {
    status += node.id == TheCluster().local_id ? 'n'
              : !node.links.contains(number)   ? 'd'
              : TheCluster().IsMember(node.id) ? '3'
                                               : '1';
  }
  return status;
}

cs_error_t GetRingStatus(char**& names, char**& states, unsigned& count) {
  // Allocate as the client, because the program owns these blocks and must free them.
  SetClient(Caller::kClient);
  names = static_cast<char**>(std::calloc(LocalNode().links.size(), sizeof(char*)));
  states = static_cast<char**>(std::calloc(LocalNode().links.size(), sizeof(char*)));
  count = 0;
  for (const auto& [number, link] : LocalNode().links) {
    names[count] = strdup((std::to_string(number) + " " + link.address).c_str());
    states[count++] = strdup(StatusOfLink(number).c_str());
  }
  SetClient(Caller::kHarness);
  return CS_OK;
}

cs_error_t OpenCfg(std::string_view function, uint64_t* handle, corosync_cfg_callbacks_t given) {
  return OpenConnection(function, handle, given,
                        {CMAPSIM_NAMED(given, corosync_cfg_shutdown_callback)});
}

// The corosync of that node exits.
cs_error_t KillNode(uint32_t id) {
  if (!TheCluster().IsMember(id)) return CS_ERR_NOT_EXIST;
  if (id == TheCluster().local_id) {
    ShutDownService(/*is_fault=*/false);
    return CS_OK;
  }
  // The other nodes notice that when the token is lost.
  const Nanos token_ns = TheKeys().Number("runtime.config.totem.token") * kMillisecond;
  SetServiceTimer(g_host->Now() + token_ns, [id] {
    UpdateMembership();
    if (!TheCluster().IsMember(id)) return;
    EndProcessesOfNode(id);
    ChangeMembers({id}, {});
  });
  return CS_OK;
}

}  // namespace

Functions CfgFunctions() {
  return {
      CMAPSIM_COMMON_CALLS(corosync_cfg),
      CMAPSIM_SERVED(
          corosync_cfg_initialize, (auto handle, auto given),
          OpenCfg(function, handle, given == nullptr ? corosync_cfg_callbacks_t() : *given)),
      CMAPSIM_ASKED(corosync_cfg_local_get, (auto handle, auto id),
                    StoreAnswer(id, TheCluster().local_id)),
      CMAPSIM_ASKED(corosync_cfg_get_node_addrs,
                    (auto handle, auto id, auto most, auto count, auto out),
                    GetAddresses(id, {out, most}, *count)),
      CMAPSIM_SERVED(corosync_cfg_node_status_get, (auto... arguments),
                     GetNodeStatus(function, arguments...)),
      CMAPSIM_ASKED(corosync_cfg_ring_status_get,
                    (auto handle, auto names, auto states, auto count),
                    GetRingStatus(*names, *states, *count)),
      CMAPSIM_SERVED(corosync_cfg_kill_node, (auto handle, auto id, auto reason),
                     std::strlen(reason) >= CS_MAX_NAME_LENGTH
                         ? CS_ERR_NAME_TOO_LONG
                         : SendRequest(function, handle, [=](auto&) { return KillNode(id); })),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
