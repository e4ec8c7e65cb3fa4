#include "sim/service/model/node_links.h"

#include <arpa/inet.h>

#include <cstring>

namespace cmapsim::model {
namespace {

bool UsesKnet(const KeyReader& keys) { return !keys.Text("totem.transport").starts_with("udp"); }

const ListedNode& LocalNode(const ClusterView& cluster) { return *cluster.Find(cluster.local_id); }

void DescribeKnetLinks(const Membership& membership, const ListedNode& node,
                       corosync_cfg_node_status_v1& status) {
  // The MTU of a link to another node is Ethernet's MTU minus knet's headers. A node reaches itself
  // only through a loopback, which is link 0.
  const std::string hash = membership.keys().Text("totem.crypto_hash");
  const bool is_plain = hash.empty() || hash == "none";
  const bool is_local = node.id == membership.cluster().local_id;
  for (const auto& [number, own] : LocalNode(membership.cluster()).links) {
    if (!node.links.contains(number) || (is_local && number > 0)) continue;
    corosync_knet_link_status_v1& link = status.link_status[number];
    link.enabled = 1;
    link.connected = status.reachable;
    const bool is_ipv6 = own.address.find(':') != std::string::npos;
    link.mtu = is_local ? 65535 : (is_plain ? 1446 : 1397) - (is_ipv6 ? 20 : 0);
    own.address.copy(link.src_ipaddr, CFG_MAX_HOST_LEN - 1);
    node.links.at(number).address.copy(link.dst_ipaddr, CFG_MAX_HOST_LEN - 1);
  }
}

// corosync gives the other node's address as the source.
void DescribeUdpLink(const ListedNode& node, corosync_cfg_node_status_v1& status) {
  corosync_knet_link_status_v1& link = status.link_status[0];
  link.enabled = 1;
  link.connected = status.reachable;
  link.mtu = 1410;
  node.links.begin()->second.address.copy(link.src_ipaddr, CFG_MAX_HOST_LEN - 1);
}

// With knet there is a character for each node: n for this one, 3 if it is connected, 1 if it is
// not, and d if it does not have the link.
std::string StatusOfKnetLink(const ClusterView& cluster, int number) {
  std::string status;
  for (const ListedNode& node : cluster.nodes) {
    status += node.id == cluster.local_id    ? 'n'
              : !node.links.contains(number) ? 'd'
              : cluster.IsMember(node.id)    ? '3'
                                             : '1';
  }
  return status;
}

}  // namespace

std::optional<std::vector<LinkAddress>> AddressesOfNode(const Membership& membership, uint32_t id) {
  const ClusterView& cluster = membership.cluster();
  const ListedNode* const node = cluster.Find(id == 0 ? cluster.local_id : id);
  if (node == nullptr) return std::nullopt;
  std::vector<LinkAddress> addresses;
  for (const auto& [number, link] : node->links) {
    LinkAddress& address = addresses.emplace_back();
    address.family = link.address.find(':') == std::string::npos ? AF_INET : AF_INET6;
    inet_pton(address.family, link.address.c_str(), address.bytes.data());
  }
  return addresses;
}

cs_error_t GetNodeStatus(const Membership& membership, uint32_t id,
                         corosync_cfg_node_status_v1& status) {
  const ListedNode* const node = membership.cluster().Find(id);
  const bool uses_knet = UsesKnet(membership.keys());
  if (node == nullptr && uses_knet) return CS_ERR_FAILED_OPERATION;
  std::memset(&status, 0, sizeof status);  // also the padding, which goes into a reply
  status.version = CFG_NODE_STATUS_V1;
  status.nodeid = id;
  if (node == nullptr) return CS_OK;
  status.reachable = membership.cluster().IsMember(id) ? 1 : 0;
  uses_knet ? DescribeKnetLinks(membership, *node, status) : DescribeUdpLink(*node, status);
  return CS_OK;
}

std::vector<RingStatus> StatusOfRings(const Membership& membership) {
  const ClusterView& cluster = membership.cluster();
  std::vector<RingStatus> rings;
  for (const auto& [number, link] : LocalNode(cluster).links) {
    rings.push_back({std::to_string(number) + " " + link.address,
                     UsesKnet(membership.keys()) ? StatusOfKnetLink(cluster, number) : "OK"});
  }
  return rings;
}

}  // namespace cmapsim::model
