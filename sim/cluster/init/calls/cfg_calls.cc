#include <arpa/inet.h>

#include <array>
#include <cstring>

#include "sim/cluster/init/calls/connection.h"
#include "sim/cluster/init/links.h"
#include "sim/cluster/init/probes/node_ids.h"
#include "sim/cluster/init/recorder.h"
#include "sim/world/init/corosync_types.h"

namespace cmapsim {
inline namespace init {
namespace {

// Copies of the types in corosync/cfg.h.
struct LinkStatus {
  uint8_t enabled;
  uint8_t connected;
  uint8_t dynamic;
  uint32_t mtu;
  char source[256];
  char destination[256];
};
struct CfgNodeStatus {
  int version;
  uint32_t node;
  uint8_t reachable;
  uint8_t others[5];
  std::array<LinkStatus, kMostLinks> links;
};
struct CfgAddress {
  int length;
  sockaddr_in6 address;
};

void OnShutdown(uint64_t /*handle*/, uint32_t flags) {
  LastCallback() = "shutdown" + Field("flags", flags);
}

// Other errors are about the connection, or come from a daemon that is too old for the request.
bool IsAboutNode(cs_error_t result) {
  return result == CS_OK || result == CS_ERR_FAILED_OPERATION || result == CS_ERR_NOT_EXIST ||
         result == CS_ERR_EXIST;
}

void RecordPeerStatus(int caller, int peer, cs_error_t result, const CfgNodeStatus& status) {
  if (peer == kStranger || !IsAboutNode(result)) return;
  const auto [whole, cut] = RingsBetween(caller, peer);
  ev::PeerStatus event = {peer, result != CS_OK, status.reachable != 0, 0, 0, whole, cut};
  for (size_t i = 0; i < status.links.size(); ++i) {
    if (status.links[i].enabled != 0) event.enabled_links |= 1U << i;
    if (status.links[i].connected != 0) event.connected_links |= 1U << i;
  }
  Note(caller, event);
}

// The peer's rings whose addresses have the first `size` bytes of `ip`, as a set of bits.
uint32_t RingsWithAddressPrefix(int peer, const Ip& ip, size_t size) {
  uint32_t rings = 0;
  for (int ring = 0; peer != kStranger && ring < MachineAt(peer).addresses; ++ring) {
    if (std::memcmp(MachineAt(peer).ips[static_cast<size_t>(ring)].data(), ip.data(), size) == 0)
      rings |= 1U << ring;
  }
  return rings;
}

std::string CfgStatusOfNode(Connection& cfg, int caller, uint32_t node) {
  CfgNodeStatus status = {};
  const cs_error_t result = cfg.Call("corosync_cfg_node_status_get", node, 1, &status);
  RecordPeerStatus(caller, NodeOfId(node), result, status);
  std::vector<std::string> enabled;
  std::vector<std::string> connected;
  for (size_t i = 0; i < status.links.size(); ++i) {
    if (status.links[i].enabled != 0) enabled.push_back(std::to_string(i));
    if (status.links[i].connected != 0) connected.push_back(std::to_string(i));
  }
  return AnswerOf(result, Field("reachable", status.reachable) + Field("enabled", enabled) +
                              Field("connected", connected) + Field("mtu", status.links[0].mtu));
}

std::string AddressesOfNode(Connection& cfg, int caller, uint32_t node) {
  std::array<CfgAddress, kMostLinks> all = {};
  int count = 0;
  const cs_error_t result =
      cfg.Call("corosync_cfg_get_node_addrs", node, all.size(), &count, all.data());
  std::vector<std::string> texts;
  ev::PeerAddresses event = {NodeOfId(node), count, 0,
                             RingsWithAddressPrefix(NodeOfId(node), kAnyIpv4, kIpv4At)};
  for (size_t i = 0; i < std::min(static_cast<size_t>(count), all.size()); ++i) {
    const sockaddr_in6& six = all[i].address;
    sockaddr_in four = {};
    std::memcpy(&four, &six, sizeof four);
    std::array<char, INET6_ADDRSTRLEN> text = {};
    const void* const ip =
        six.sin6_family == AF_INET ? static_cast<void*>(&four.sin_addr) : &all[i].address.sin6_addr;
    inet_ntop(six.sin6_family, ip, text.data(), text.size());
    texts.emplace_back(text.data());
    Ip whole = kAnyIpv4;
    const size_t kept = six.sin6_family == AF_INET ? kIpv4At : 0;
    std::memcpy(whole.data() + kept, ip, whole.size() - kept);
    event.rings |= RingsWithAddressPrefix(event.peer, whole, whole.size());
  }
  if (IsAboutNode(result) && event.peer != kStranger) Note(caller, event);
  return AnswerOf(result, Field("addresses", texts));
}

}  // namespace

std::string CallCfg(int caller, const ClientCall& call) {
  static Connection cfg("libcfg.so.7", [](const CorosyncLibrary& library, uint64_t* handle) {
    auto* callback = &OnShutdown;
    return library.Call("corosync_cfg_initialize", handle, &callback);
  });
  const char* const name = call.function.c_str();
  uint32_t number = 0;
  if (call.function == "corosync_cfg_dispatch") {
    return cfg.Dispatch("corosync_cfg_fd_get", name, DurationOf(call));
  }
  if (call.function == "corosync_cfg_node_status_get")
    return CfgStatusOfNode(cfg, caller, call.number(0));
  if (call.function == "corosync_cfg_get_node_addrs")
    return AddressesOfNode(cfg, caller, call.number(0));
  if (call.function == "corosync_cfg_local_get") {
    const cs_error_t result = cfg.Call(name, &number);
    return AnswerOf(result, Field("nodeid", number));
  }
  if (call.function == "corosync_cfg_ring_status_get") {
    char** names = nullptr;
    char** states = nullptr;
    const cs_error_t result = cfg.Call(name, &names, &states, &number);
    return AnswerOf(result, Field("links", number));
  }
  if (call.function == "corosync_cfg_kill_node") {
    return AnswerOf(cfg.Call(name, call.number(0), "a step of the plan"));
  }
  // The remaining functions take one number or no argument.
  return AnswerOf(cfg.Call(name, call.arguments.empty() ? 0 : call.number(0)));
}

}  // namespace init
}  // namespace cmapsim
