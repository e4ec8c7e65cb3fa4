// Calls on UDP and netlink sockets, and their control messages.
#include <time.h>
// linux/errqueue.h uses timespec without including time.h.
#include <linux/errqueue.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/ip_icmp.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/bytes.h"
#include "sim/world/kernel/network/links.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/network/socket_calls.h"
#include "sim/world/kernel/network/udp.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr size_t kLargestMessage = 65535;

// Appends control messages as Linux does: what has no space is cut off.
class Controls {
 public:
  explicit Controls(msghdr& message)
      : message_(message), capacity_(std::exchange(message.msg_controllen, 0)) {}

  template <typename Data>
  void Add(int level, int type, const Data& data, size_t size = sizeof(Data)) {
    const size_t left = message_.msg_control == nullptr ? 0 : capacity_ - message_.msg_controllen;
    const cmsghdr head = {std::min(CMSG_LEN(size), left), level, type};
    if (left < CMSG_LEN(size)) message_.msg_flags |= MSG_CTRUNC;
    if (left < sizeof head) return;
    char* const at = static_cast<char*>(message_.msg_control) + message_.msg_controllen;
    std::memcpy(at, &head, sizeof head);
    std::memcpy(at + sizeof head, &data, head.cmsg_len - sizeof head);
    message_.msg_controllen += std::min(CMSG_SPACE(size), left);
  }
  void AddPlace(int level, int type, int family, const SocketAddress& place) {
    sockaddr_in6 address = {};
    socklen_t size = sizeof address;
    WriteSockaddr(family, place, &address, &size);
    Add(level, type, address, size);
  }

 private:
  msghdr& message_;
  size_t capacity_;
};

void AddTime(const NetworkSocket& socket, const DatagramHead& head, Controls& controls) {
  const timespec date = ToTimespec(DateNow() - (TheClock().now - head.arrived));
  if (IsOn<SOL_SOCKET, SO_TIMESTAMPNS>(socket)) {
    controls.Add(SOL_SOCKET, SO_TIMESTAMPNS, date);
  } else if (IsOn<SOL_SOCKET, SO_TIMESTAMP>(socket)) {
    controls.Add(SOL_SOCKET, SO_TIMESTAMP, timeval{date.tv_sec, date.tv_nsec / 1000});
  }
}

void AddHeaders(const NetworkSocket& socket, const DatagramHead& head, Controls& controls) {
  constexpr int kV4 = IPPROTO_IP;
  constexpr int kV6 = IPPROTO_IPV6;
  const Ip& to = head.to.ip;
  const int interface = IsLoopback(to) ? kLoopback : kOwnInterface;
  if (IsOn<kV6, IPV6_RECVPKTINFO>(socket)) {
    in6_pktinfo information = {.ipi6_addr = {}, .ipi6_ifindex = static_cast<unsigned>(interface)};
    std::memcpy(&information.ipi6_addr, to.data(), to.size());
    controls.Add(kV6, IPV6_PKTINFO, information);
  }
  if (!IsIpv4(to)) {
    if (IsOn<kV6, IPV6_RECVHOPLIMIT>(socket)) controls.Add(kV6, IPV6_HOPLIMIT, int{head.hops});
    if (IsOn<kV6, IPV6_RECVTCLASS>(socket)) controls.Add(kV6, IPV6_TCLASS, int{head.service});
    if (IsOn<kV6, IPV6_RECVORIGDSTADDR>(socket)) {
      controls.AddPlace(kV6, IPV6_ORIGDSTADDR, AF_INET6, head.to);
    }
    return;
  }
  if (IsOn<kV4, IP_PKTINFO>(socket)) {
    in_addr address = {};
    std::memcpy(&address, to.data() + kIpv4At, sizeof address);
    controls.Add(kV4, IP_PKTINFO, in_pktinfo{interface, address, address});
  }
  if (IsOn<kV4, IP_RECVTTL>(socket)) controls.Add(kV4, IP_TTL, int{head.hops});
  if (IsOn<kV4, IP_RECVTOS>(socket)) controls.Add(kV4, IP_TOS, head.service);
  if (IsOn<kV4, IP_RECVORIGDSTADDR>(socket))
    controls.AddPlace(kV4, IP_ORIGDSTADDR, AF_INET, head.to);
}

void AddError(const NetworkSocket& socket, const DatagramHead& head, Controls& controls) {
  struct {
    sock_extended_err error;
    sockaddr_in6 offender;
  } data = {};
  const bool ipv4 = IsIpv4(head.to.ip);
  data.error.ee_errno = static_cast<uint32_t>(head.error);
  if (head.error == EMSGSIZE) {
    data.error.ee_origin = SO_EE_ORIGIN_LOCAL;
    data.error.ee_info = static_cast<uint32_t>(MtuTo(socket.node, head.to.ip));
  } else {
    data.error.ee_origin = ipv4 ? SO_EE_ORIGIN_ICMP : SO_EE_ORIGIN_ICMP6;
    data.error.ee_type = ipv4 ? ICMP_DEST_UNREACH : ICMP6_DST_UNREACH;
    data.error.ee_code = ipv4 ? ICMP_PORT_UNREACH : ICMP6_DST_UNREACH_NOPORT;
    socklen_t size = sizeof data.offender;
    WriteSockaddr(socket.family, {head.to.ip, 0}, &data.offender, &size);
  }
  if (socket.family == AF_INET6) return controls.Add(IPPROTO_IPV6, IPV6_RECVERR, data);
  controls.Add(IPPROTO_IP, IP_RECVERR, data, sizeof data.error + sizeof(sockaddr_in));
}

// Gives the program the first datagram of this queue.
long Deliver(NetworkSocket& socket, ByteQueue& queue, msghdr& message, int flags) {
  const DatagramHead head = FirstHeadOf(queue);
  const bool is_error = head.error != 0;
  Parts to(message);
  const size_t size = std::min<size_t>(head.size, to.left());
  Peek(queue, sizeof head, to, size);
  if (is_error || (flags & MSG_PEEK) == 0) DropFirst(socket, queue);
  message.msg_flags = (size < head.size ? MSG_TRUNC : 0) | (is_error ? MSG_ERRQUEUE : 0);
  WriteSockaddr(socket.family, is_error ? head.to : head.from, message.msg_name,
                &message.msg_namelen);
  if (message.msg_name == nullptr) message.msg_namelen = 0;
  Controls controls(message);
  AddTime(socket, head, controls);
  is_error ? AddError(socket, head, controls) : AddHeaders(socket, head, controls);
  return static_cast<long>((flags & MSG_TRUNC) != 0 && !is_error ? head.size : size);
}

long ReceiveError(NetworkSocket& socket, msghdr& message, int flags) {
  const auto begins_with_icmp = [&] {
    return socket.errors.size != 0 && FirstHeadOf(socket.errors).error != EMSGSIZE;
  };
  if (socket.errors.size == 0) return -EAGAIN;
  if (begins_with_icmp()) socket.error = 0;
  const long result = Deliver(socket, socket.errors, message, flags);
  if (begins_with_icmp()) socket.error = FirstHeadOf(socket.errors).error;
  return result;
}

// The source address that IP_PKTINFO or IPV6_PKTINFO asks for, or any address.
Ip WantedSource(const msghdr& message) {
  Ip ip = kAnyIpv6;
  ForEachControlMessage(message, [&ip](cmsghdr& head) {
    const unsigned char* const data = CMSG_DATA(&head);
    if (head.cmsg_level == IPPROTO_IP && head.cmsg_type == IP_PKTINFO &&
        head.cmsg_len == CMSG_LEN(sizeof(in_pktinfo))) {
      ip = kAnyIpv4;
      std::memcpy(ip.data() + kIpv4At, data + offsetof(in_pktinfo, ipi_spec_dst), sizeof(in_addr));
    } else if (head.cmsg_level == IPPROTO_IPV6 && head.cmsg_type == IPV6_PKTINFO &&
               head.cmsg_len >= CMSG_LEN(sizeof(in6_pktinfo))) {
      std::memcpy(ip.data(), data, ip.size());
    }
  });
  return ip;
}

long SendToNetlink(NetworkSocket& socket, Parts& bytes) {
  alignas(uint64_t) static std::array<char, kLargestMessage> request;
  size_t size = 0;
  while (bytes.left() != 0) {
    const std::span<char> piece = bytes.Take(bytes.left());
    std::memcpy(request.data() + size, piece.data(), piece.size());
    size += piece.size();
  }
  return AskNetlink(socket, request.data(), size);
}

long SendOverUdp(NetworkSocket& socket, const msghdr& message, Parts& bytes, int flags) {
  SocketAddress to = socket.corked ? socket.corked_to : socket.peer;
  if (!socket.corked && message.msg_name != nullptr && message.msg_namelen != 0) {
    const long error = ParseSockaddr(socket, message.msg_name, message.msg_namelen, to);
    if (error != 0) return error;
    if (to.port == 0) return -EINVAL;
  } else if (!socket.corked && !socket.connected) {
    return -EDESTADDRREQ;
  }
  if (const long error = Route(socket, to); error != 0) return error;
  if (const long error = BindIfUnbound(socket); error != 0) return error;
  SocketAddress from = socket.local;
  if (const Ip wanted = WantedSource(message); !IsAny(wanted) && IsIpv4(wanted) == IsIpv4(to.ip)) {
    if (!HasAddress(socket.node, wanted)) return IsIpv4(wanted) ? -ENETUNREACH : -EINVAL;
    from.ip = wanted;
  }
  if (IsAny(from.ip)) from.ip = SourceFor(to.ip, socket.node);
  const bool more = (flags & MSG_MORE) != 0 || IsOn<IPPROTO_UDP, UDP_CORK>(socket);
  return SendDatagram(socket, from, to, bytes, more);
}

}  // namespace

long SendAsDatagram(NetworkSocket& socket, const msghdr& message, int flags) {
  Parts bytes(message);
  const size_t size = bytes.left();
  if (size > kLargestMessage) return -EMSGSIZE;
  if ((flags & MSG_OOB) != 0) return -EOPNOTSUPP;
  const long error = socket.family == AF_NETLINK ? SendToNetlink(socket, bytes)
                                                 : SendOverUdp(socket, message, bytes, flags);
  return error != 0 ? error : static_cast<long>(size);
}

long ReceiveDatagram(const Call& call, NetworkSocket& socket, msghdr& message, int flags) {
  if ((flags & MSG_ERRQUEUE) != 0) return ReceiveError(socket, message, flags);
  const long result = ExchangeOn(call, socket, flags, false, [&]() -> long {
    if (socket.error != 0) return -std::exchange(socket.error, 0);
    if (socket.unread.size != 0) return Deliver(socket, socket.unread, message, flags);
    if (!socket.read_shut || (flags & MSG_DONTWAIT) != 0 || IsNonblocking(call.Int(0))) {
      return -EAGAIN;
    }
    message.msg_namelen = 0;
    message.msg_controllen = 0;
    return 0;
  });
  // Deliver due events: work moves the clock too, and a reader that never waits would miss them.
  if (result >= 0 && (flags & MSG_PEEK) == 0) DeliverDueNetworkEvents();
  return result;
}

}  // namespace kernel
}  // namespace cmapsim
