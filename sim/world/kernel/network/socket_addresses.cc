// Addresses as programs give and get them.
#include <linux/netlink.h>
#include <netinet/in.h>

#include <algorithm>
#include <cstring>

#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/links.h"
#include "sim/world/kernel/network/socket_calls.h"

namespace cmapsim {
inline namespace kernel {
namespace {

uint16_t SwapBytes(uint16_t port) { return static_cast<uint16_t>(port << 8 | port >> 8); }

}  // namespace

long ParseSockaddr(const NetworkSocket& socket, const void* address, uint64_t size,
                   SocketAddress& place) {
  sockaddr_storage given = {};
  if (address == nullptr || size < sizeof(sa_family_t)) return -EINVAL;
  std::memcpy(&given, address, std::min(size, sizeof given));
  if (socket.family == AF_NETLINK) {
    if (given.ss_family != AF_NETLINK || size < sizeof(sockaddr_nl)) return -EINVAL;
    std::memcpy(place.ip.data(), &reinterpret_cast<sockaddr_nl&>(given).nl_pid, sizeof(uint32_t));
    return 0;
  }
  const bool both = socket.family == AF_INET6 && socket.type == SOCK_DGRAM;
  if (given.ss_family == AF_INET && (socket.family == AF_INET || both)) {
    const auto& ipv4 = reinterpret_cast<const sockaddr_in&>(given);
    if (size < sizeof ipv4) return -EINVAL;
    place.ip = kAnyIpv4;
    std::memcpy(place.ip.data() + kIpv4At, &ipv4.sin_addr, sizeof ipv4.sin_addr);
    place.port = SwapBytes(ipv4.sin_port);
    return 0;
  }
  if (given.ss_family != AF_INET6 || socket.family != AF_INET6) return -EAFNOSUPPORT;
  const auto& ipv6 = reinterpret_cast<const sockaddr_in6&>(given);
  if (size < offsetof(sockaddr_in6, sin6_scope_id)) return -EINVAL;
  std::memcpy(place.ip.data(), &ipv6.sin6_addr, sizeof ipv6.sin6_addr);
  place.port = SwapBytes(ipv6.sin6_port);
  return 0;
}

void WriteSockaddr(int family, const SocketAddress& place, void* address, socklen_t* size) {
  if (address == nullptr || size == nullptr) return;
  sockaddr_storage whole = {};
  whole.ss_family = static_cast<sa_family_t>(family);
  socklen_t length = sizeof(sockaddr_in);
  if (family == AF_NETLINK) {
    std::memcpy(&reinterpret_cast<sockaddr_nl&>(whole).nl_pid, place.ip.data(), sizeof(uint32_t));
    length = sizeof(sockaddr_nl);
  } else if (family == AF_INET) {
    auto& ipv4 = reinterpret_cast<sockaddr_in&>(whole);
    std::memcpy(&ipv4.sin_addr, place.ip.data() + kIpv4At, sizeof ipv4.sin_addr);
    ipv4.sin_port = SwapBytes(place.port);
  } else {
    auto& ipv6 = reinterpret_cast<sockaddr_in6&>(whole);
    std::memcpy(&ipv6.sin6_addr, place.ip.data(), sizeof ipv6.sin6_addr);
    ipv6.sin6_port = SwapBytes(place.port);
    length = sizeof ipv6;
  }
  std::memcpy(address, &whole, std::min(*size, length));
  *size = length;
}

long ChoosePeer(const Call& call, NetworkSocket& socket) {
  SocketAddress to = {};
  long error = ParseSockaddr(socket, call.Pointer<void>(1), call.arguments[2], to);
  if (error != 0 || socket.family == AF_NETLINK) return error;
  error = Route(socket, to);
  if (error == 0) error = BindIfUnbound(socket);
  if (error != 0) return error;
  if (IsAny(socket.local.ip)) socket.local.ip = SourceFor(to.ip, socket.node);
  socket.peer = to;
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
