// Options of sockets of the network. Most do nothing on a network without packets: the world keeps
// them, and gives them back.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "sim/kernel/calls/network_calls.h"
#include "sim/kernel/network.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// With the values that Linux gives a new socket.
constexpr std::array<SocketOption, 31> kKept = {{
    {IPPROTO_IP, IP_TOS, 0},
    {IPPROTO_IP, IP_TTL, 64},
    {IPPROTO_IP, IP_RECVERR, 0},
    {IPPROTO_IP, IP_PKTINFO, 0},
    {IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_WANT},
    {IPPROTO_IP, IP_MULTICAST_TTL, 1},
    {IPPROTO_IP, IP_MULTICAST_LOOP, 1},
    {IPPROTO_IP, IP_FREEBIND, 0},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 0},
    {IPPROTO_IPV6, IPV6_V6ONLY, 0},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, 64},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 1},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, IPV6_PMTUDISC_WANT},
    {IPPROTO_IPV6, IPV6_RECVERR, 0},
    {IPPROTO_IPV6, IPV6_RECVPKTINFO, 0},
    {IPPROTO_IPV6, IPV6_DONTFRAG, 0},
    {IPPROTO_IPV6, IPV6_FREEBIND, 0},
    {IPPROTO_IPV6, IPV6_TCLASS, 0},
    {IPPROTO_TCP, TCP_NODELAY, 0},
    {IPPROTO_TCP, TCP_MAXSEG, 536},
    {IPPROTO_TCP, TCP_CORK, 0},
    {IPPROTO_TCP, TCP_KEEPIDLE, 7200},
    {IPPROTO_TCP, TCP_KEEPINTVL, 75},
    {IPPROTO_TCP, TCP_KEEPCNT, 9},
    {IPPROTO_TCP, TCP_SYNCNT, 6},
    {IPPROTO_TCP, TCP_LINGER2, 60},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, 0},
    {IPPROTO_TCP, TCP_QUICKACK, 1},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, 0},
    {IPPROTO_TCP, TCP_FASTOPEN, 0},
}};

const SocketOption* FindKept(int level, int name) {
  const auto* const found = std::find_if(kKept.begin(), kKept.end(), [&](const auto& option) {
    return option.name == name && option.level == level;
  });
  return found == kKept.end() ? nullptr : found;
}

SocketOption* FindOwn(NetworkSocket& socket, int level, int name) {
  auto* const found =
      std::find_if(socket.options.begin(), socket.options.end(), [&](const auto& option) {
        return option.name == 0 || (option.level == level && option.name == name);
      });
  return found == socket.options.end() ? nullptr : found;
}

// What is kept elsewhere. Returns false for other options.
bool GetOfSocket(NetworkSocket& socket, int name, int& value) {
  switch (name) {
    case SO_ERROR:
      value = std::exchange(socket.error, 0);
      return true;
    case SO_DOMAIN:
      value = socket.family;
      return true;
    case SO_PROTOCOL:
      value = socket.protocol;
      return true;
    case SO_REUSEADDR:
      value = socket.shares_address ? 1 : 0;
      return true;
    case SO_REUSEPORT:
      value = socket.shares_port ? 1 : 0;
      return true;
    default:
      return false;
  }
}

int ValueOf(const Call& call) {
  int value = 0;
  const uint64_t size = std::min<uint64_t>(call.arguments[4], sizeof value);
  if (call.Pointer<void>(3) != nullptr) std::memcpy(&value, call.Pointer<void>(3), size);
  return value;
}

bool IsOn(NetworkSocket& socket, int level, int name) {
  const SocketOption* const own = FindOwn(socket, level, name);
  return own != nullptr && own->name != 0 && own->value != 0;
}

// Appends a control message as Linux does: what has no room is cut off.
template <typename Data>
void AddControl(msghdr& message, size_t room, int level, int type, const Data& data) {
  const size_t left = message.msg_control == nullptr ? 0 : room - message.msg_controllen;
  const cmsghdr head = {std::min(CMSG_LEN(sizeof data), left), level, type};
  if (left < CMSG_LEN(sizeof data)) message.msg_flags |= MSG_CTRUNC;
  if (left < sizeof head) return;
  char* const at = static_cast<char*>(message.msg_control) + message.msg_controllen;
  std::memcpy(at, &head, sizeof head);
  std::memcpy(at + sizeof head, &data, head.cmsg_len - sizeof head);
  message.msg_controllen += std::min(CMSG_SPACE(sizeof data), left);
}

}  // namespace

void WriteControl(NetworkSocket& socket, const DatagramHead& head, msghdr& message) {
  const size_t room = std::exchange(message.msg_controllen, 0);
  const Ip& to = head.to.ip;
  const int interface = IsLoopback(to) ? kLoopback : kOwnInterface;
  if (socket.family == AF_INET6 && IsOn(socket, IPPROTO_IPV6, IPV6_RECVPKTINFO)) {
    in6_pktinfo information = {.ipi6_addr = {}, .ipi6_ifindex = static_cast<unsigned>(interface)};
    std::memcpy(&information.ipi6_addr, to.data(), to.size());
    AddControl(message, room, IPPROTO_IPV6, IPV6_PKTINFO, information);
  }
  if (IsIpv4(to) && IsOn(socket, IPPROTO_IP, IP_PKTINFO)) {
    in_addr address = {};
    std::memcpy(&address, to.data() + 12, sizeof address);
    AddControl(message, room, IPPROTO_IP, IP_PKTINFO, in_pktinfo{interface, address, address});
  }
}

long SetNetworkOption(Call& call, NetworkSocket& socket) {
  const int level = call.Int(1);
  const int name = call.Int(2);
  const int value = ValueOf(call);
  if (level == SOL_SOCKET) {
    if (name == SO_REUSEADDR) socket.shares_address = value != 0;
    if (name == SO_REUSEPORT) socket.shares_port = value != 0;
    if (name == SO_REUSEADDR || name == SO_REUSEPORT) return 0;
    // Linux's times are real ones.
    if (name == SO_TIMESTAMP || name == SO_TIMESTAMPNS || name == SO_TIMESTAMPING) {
      return -ENOPROTOOPT;
    }
    return SetSocketOption(call);
  }
  if (level == SOL_NETLINK) return 0;
  if (FindKept(level, name) == nullptr) return -ENOPROTOOPT;
  if (level == IPPROTO_IPV6 && name == IPV6_V6ONLY) {
    if (socket.bound) return -EINVAL;
    socket.only_ipv6 = value != 0;
  }
  SocketOption* const own = FindOwn(socket, level, name);
  if (own == nullptr) return -ENOBUFS;
  *own = {level, name, value};
  return 0;
}

long GetNetworkOption(Call& call, NetworkSocket& socket) {
  const int level = call.Int(1);
  const int name = call.Int(2);
  int value = 0;
  if (level == SOL_SOCKET) {
    if (!GetOfSocket(socket, name, value)) return GetSocketOption(call);
  } else if ((level == IPPROTO_IP && name == IP_MTU) ||
             (level == IPPROTO_IPV6 && name == IPV6_MTU)) {
    if (!socket.connected) return -ENOTCONN;
    value = NodeOf(socket.peer.ip, socket.node) == socket.node ? kLoopbackMtu : kMtu;
  } else {
    const SocketOption* const kept = FindKept(level, name);
    if (kept == nullptr) return -ENOPROTOOPT;
    const SocketOption* const own = FindOwn(socket, level, name);
    value = own == nullptr || own->name == 0 ? kept->value : own->value;
  }
  auto* const size = call.Pointer<socklen_t>(4);
  *size = std::min<socklen_t>(*size, sizeof value);
  std::memcpy(call.Pointer<void>(3), &value, *size);
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
