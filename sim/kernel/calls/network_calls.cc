#include "sim/kernel/calls/network_calls.h"

#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <span>
#include <utility>

#include "sim/kernel/calls/descriptors.h"
#include "sim/kernel/calls/exchange.h"
#include "sim/kernel/network.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr size_t kMostPayload = 65507;
constexpr size_t kMostParts = 1024;
// A listener whose queue stays full for so long: the connection has failed.
constexpr Nanos kConnectTime = 60 * kSecond;

uint16_t Swapped(uint16_t port) { return static_cast<uint16_t>(port << 8 | port >> 8); }

// Reads an address of the program's. Returns 0 or -errno.
long ReadPlace(const NetworkSocket& socket, const void* address, uint64_t size, Place& place) {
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
    std::memcpy(place.ip.data() + 12, &ipv4.sin_addr, sizeof ipv4.sin_addr);
    place.port = Swapped(ipv4.sin_port);
    return 0;
  }
  if (given.ss_family != AF_INET6 || socket.family != AF_INET6) return -EAFNOSUPPORT;
  const auto& ipv6 = reinterpret_cast<const sockaddr_in6&>(given);
  if (size < offsetof(sockaddr_in6, sin6_scope_id)) return -EINVAL;
  std::memcpy(place.ip.data(), &ipv6.sin6_addr, sizeof ipv6.sin6_addr);
  place.port = Swapped(ipv6.sin6_port);
  return 0;
}

// Gives the program an address. `size` has the room, and gets the whole size.
void WritePlace(const NetworkSocket& socket, const Place& place, void* address, socklen_t* size) {
  if (address == nullptr || size == nullptr) return;
  sockaddr_storage whole = {};
  whole.ss_family = static_cast<sa_family_t>(socket.family);
  socklen_t length = sizeof(sockaddr_in);
  if (socket.family == AF_NETLINK) {
    std::memcpy(&reinterpret_cast<sockaddr_nl&>(whole).nl_pid, place.ip.data(), sizeof(uint32_t));
    length = sizeof(sockaddr_nl);
  } else if (socket.family == AF_INET) {
    auto& ipv4 = reinterpret_cast<sockaddr_in&>(whole);
    std::memcpy(&ipv4.sin_addr, place.ip.data() + 12, sizeof ipv4.sin_addr);
    ipv4.sin_port = Swapped(place.port);
  } else {
    auto& ipv6 = reinterpret_cast<sockaddr_in6&>(whole);
    std::memcpy(&ipv6.sin6_addr, place.ip.data(), sizeof ipv6.sin6_addr);
    ipv6.sin6_port = Swapped(place.port);
    length = sizeof ipv6;
  }
  std::memcpy(address, &whole, std::min(*size, length));
  *size = length;
}

Ip AnyOf(const NetworkSocket& socket) { return socket.family == AF_INET6 ? kAnyIpv6 : kAnyIpv4; }

long BindToAny(NetworkSocket& socket) {
  return socket.bound ? 0 : BindTo(socket, {AnyOf(socket), 0});
}

long Bind(const Call& call, NetworkSocket& socket) {
  Place place = {};
  const long error = ReadPlace(socket, call.Pointer<void>(1), call.arguments[2], place);
  if (error != 0) return error;
  if (socket.family != AF_NETLINK) return socket.bound ? -EINVAL : BindTo(socket, place);
  const auto own = static_cast<uint32_t>(Me().process);
  if (place.ip == kAnyIpv6) std::memcpy(place.ip.data(), &own, sizeof own);
  socket.local = place;
  socket.bound = true;
  return 0;
}

// The address to which a program sends: to any address means to itself.
long Route(const NetworkSocket& socket, Place& to) {
  if (to.ip == kAnyIpv4) to.ip = Ipv4(127, 0, 0, 1);
  if (to.ip == kAnyIpv6) to.ip.back() = 1;
  const bool down = MachineAt(socket.node).down && !IsLoopback(to.ip);
  return down || NodeOf(to.ip, socket.node) < 0 ? -ENETUNREACH : 0;
}

void BecomeConnected(NetworkSocket& socket, const Place& to) {
  if (IsAny(socket.local.ip)) socket.local.ip = SourceFor(to.ip, socket.node);
  socket.peer = to;
  socket.connected = true;
}

// 0 or -errno. Without a listener nobody hears of the connection.
long ConnectStream(const Call& call, NetworkSocket& socket, const Place& to) {
  const int fd = call.Int(0);
  const long flags = Syscall(SYS_fcntl, fd, F_GETFL);
  const Nanos deadline = TheClock().now + kConnectTime;
  const int node = NodeOf(to.ip, socket.node);
  if (IsCut(socket.node, to.ip) || IsCut(node, SourceFor(to.ip, socket.node))) return -EHOSTUNREACH;
  const NetworkSocket before = socket;
  // The listener asks for these as soon as it accepts.
  BecomeConnected(socket, to);
  long result = -ECONNREFUSED;
  while (NetworkSocket* const listener = FindListener(to, node)) {
    const SocketName name = LinuxNameOf(listener->id);
    Syscall(SYS_fcntl, fd, F_SETFL, flags | O_NONBLOCK);
    result = Syscall(SYS_connect, fd, &name.address, name.size);
    Syscall(SYS_fcntl, fd, F_SETFL, flags);
    if (result == 0) {
      Wake(kData);
      return 0;
    }
    if (result == -EAGAIN && TheClock().now < deadline) {
      if (WaitInterrupted(call, kRoom, deadline, true)) {
        result = -EINTR;
        break;
      }
    } else if (result == -EAGAIN) {
      result = -ETIMEDOUT;
      break;
    } else if (!ForgetIfClosed(*listener)) {
      listener->listens = false;
    }
    result = -ECONNREFUSED;
  }
  socket = before;
  return result;
}

long Connect(const Call& call, NetworkSocket& socket) {
  const auto* const family = call.Pointer<sa_family_t>(1);
  if (family != nullptr && *family == AF_UNSPEC) {
    if (socket.type == SOCK_DGRAM) socket.connected = false;
    return 0;
  }
  Place to = {};
  const long error = ReadPlace(socket, call.Pointer<void>(1), call.arguments[2], to);
  if (error != 0) return error;
  if (socket.type == SOCK_STREAM && socket.connected) {
    return std::exchange(socket.connecting, false) ? 0 : -EISCONN;
  }
  if (const long unreachable = Route(socket, to); unreachable != 0) return unreachable;
  if (const long unbound = BindToAny(socket); unbound != 0) return unbound;
  if (socket.type == SOCK_DGRAM) {
    BecomeConnected(socket, to);
    return 0;
  }
  if (socket.error != 0) return -std::exchange(socket.error, 0);
  const long result = ConnectStream(call, socket, to);
  if (!IsNonblocking(call.Int(0)) || result == -EINTR) return result;
  // As if the answer came a moment later.
  socket.connecting = result == 0;
  socket.error = static_cast<int>(-result);
  return -EINPROGRESS;
}

long Accept(Call& call, const NetworkSocket& listener, CallFunction plain) {
  if (listener.type != SOCK_STREAM) return -EOPNOTSUPP;
  auto* const address = call.Pointer<void>(1);
  auto* const size = call.Pointer<socklen_t>(2);
  call.arguments[1] = call.arguments[2] = 0;
  const long fd = plain(call);
  if (fd < 0) return fd;
  SocketName client = {};
  client.size = sizeof client.address;
  Syscall(SYS_getpeername, fd, &client.address, &client.size);
  const NetworkSocket* const peer = FindSocketById(IdOf(client));
  NetworkSocket* const accepted = RememberNetworkSocket(static_cast<int>(fd), 0);
  if (accepted == nullptr) {
    Syscall(SYS_close, fd);
    return -ENFILE;
  }
  *accepted = listener;
  accepted->id = 0;
  accepted->listens = false;
  accepted->connected = true;
  if (peer != nullptr) {
    accepted->local = peer->peer;
    accepted->peer = peer->local;
  }
  WritePlace(*accepted, accepted->peer, address, size);
  return fd;
}

long Listen(Call& call, NetworkSocket& socket) {
  if (socket.type != SOCK_STREAM) return -EOPNOTSUPP;
  if (const long error = BindToAny(socket); error != 0) return error;
  const long result = call.Pass();
  socket.listens = result == 0;
  return result;
}

// --- streams

// TCP does not know that its peer has closed before it has sent something.
bool HearsLater(int fd, NetworkSocket& socket) {
  pollfd polled = {fd, 0, 0};
  if (!socket.connected || socket.ended || Syscall(SYS_poll, &polled, 1, 0) <= 0) return false;
  socket.ended = (polled.revents & POLLHUP) != 0;
  return socket.ended;
}

// Streams have no addresses in their messages.
long OnStream(Call& call, NetworkSocket& socket, CallFunction plain) {
  const bool sends = IsSend(call.number);
  if (sends) {
    iovec single = {};
    const std::span<const iovec> parts = PartsOfMessage(call, single);
    long result = 0;
    if (HoldBytes(call.Int(0), socket, parts.data(), parts.size(), result)) return result;
    if (HearsLater(call.Int(0), socket)) {
      return static_cast<long>(SizeOfParts(parts.data(), parts.size()));
    }
  }
  msghdr message = {};
  auto* const given = call.Pointer<msghdr>(1);
  const bool has_header = call.number == SYS_sendmsg || call.number == SYS_recvmsg;
  if (has_header) {
    message = *given;
    message.msg_name = nullptr;
    message.msg_namelen = 0;
    call.arguments[1] = reinterpret_cast<uint64_t>(&message);
  }
  if (call.number == SYS_sendto) call.arguments[4] = call.arguments[5] = 0;
  if (call.number == SYS_recvfrom) {
    if (auto* const size = call.Pointer<socklen_t>(5)) *size = 0;
    call.arguments[4] = call.arguments[5] = 0;
  }
  const long result = plain(call);
  call.arguments[1] = reinterpret_cast<uint64_t>(given);
  if (call.number == SYS_recvmsg && result >= 0) {
    given->msg_namelen = 0;
    given->msg_controllen = message.msg_controllen;
    given->msg_flags = message.msg_flags;
  }
  if (sends && result == -ENOTCONN) return -EPIPE;
  return !sends && result == -EINVAL ? -ENOTCONN : result;
}

// --- datagrams

long Send(NetworkSocket& socket, const msghdr& message) {
  static std::array<char, kMostBytes> whole;
  const uint64_t size = SizeOfParts(message.msg_iov, message.msg_iovlen);
  if (size > kMostPayload) return -EMSGSIZE;
  if (socket.family == AF_NETLINK) {
    size_t at = 0;
    for (size_t i = 0; i < message.msg_iovlen; ++i) {
      std::memcpy(whole.data() + at, message.msg_iov[i].iov_base, message.msg_iov[i].iov_len);
      at += message.msg_iov[i].iov_len;
    }
    const long error = AskNetlink(socket, whole.data(), size);
    return error != 0 ? error : static_cast<long>(size);
  }
  if (socket.error != 0) return -std::exchange(socket.error, 0);
  Place to = socket.peer;
  if (message.msg_name != nullptr) {
    const long error = ReadPlace(socket, message.msg_name, message.msg_namelen, to);
    if (error != 0) return error;
  } else if (!socket.connected) {
    return -EDESTADDRREQ;
  }
  if (const long error = Route(socket, to); error != 0) return error;
  if (const long error = BindToAny(socket); error != 0) return error;
  Place from = socket.local;
  if (IsAny(from.ip)) from.ip = SourceFor(to.ip, socket.node);
  const long refused = Transmit(socket.node, {from, to, 0}, message.msg_iov, message.msg_iovlen);
  if (refused != 0 && socket.connected && message.msg_name == nullptr) {
    // The program learns it with its next call. Until then the socket is ready.
    socket.error = static_cast<int>(-refused);
    Answer(socket, {to, from, socket.error}, nullptr, 0);
  }
  return static_cast<long>(size);
}

// The next datagram of Linux's queue, or -errno.
long Take(int fd, NetworkSocket& socket, int flags, msghdr& message, DatagramHead& head) {
  static std::array<iovec, kMostParts + 1> parts;
  for (;;) {
    const size_t count = std::min<size_t>(message.msg_iovlen, kMostParts);
    parts[0] = {&head, sizeof head};
    std::copy_n(message.msg_iov, count, parts.begin() + 1);
    msghdr whole = {};
    whole.msg_iov = parts.data();
    whole.msg_iovlen = count + 1;
    const long result = Syscall(SYS_recvmsg, fd, &whole, flags | MSG_DONTWAIT);
    if (result < 0) return result;
    message.msg_flags = whole.msg_flags;
    if (head.error == 0) return std::max(result - static_cast<long>(sizeof head), 0L);
    if ((flags & MSG_PEEK) != 0) Syscall(SYS_recvfrom, fd, &head, sizeof head, MSG_DONTWAIT);
    if (std::exchange(socket.error, 0) != 0) return -head.error;
  }
}

long Receive(const Call& call, NetworkSocket& socket, msghdr& message, int flags) {
  if ((flags & MSG_ERRQUEUE) != 0) return -EAGAIN;
  DatagramHead head = {};
  const long result = Exchange(call, flags, false, [&] {
    return Take(call.Int(0), socket, flags & (MSG_PEEK | MSG_TRUNC), message, head);
  });
  if (result < 0) return result;
  if ((flags & MSG_PEEK) == 0) UnblockDatagrams(socket.node);
  WritePlace(socket, head.from, message.msg_name, &message.msg_namelen);
  if (message.msg_name == nullptr) message.msg_namelen = 0;
  WriteControl(socket, head, message);
  return result;
}

// The calls without a header, as if they had one.
struct Header {
  iovec part;
  msghdr message;
};

void MakeHeader(const Call& call, Header& header) {
  const bool parts = call.number == SYS_readv || call.number == SYS_writev;
  header.part = {call.Pointer<void>(1), call.arguments[2]};
  header.message = {};
  header.message.msg_iov = parts ? call.Pointer<iovec>(1) : &header.part;
  header.message.msg_iovlen = parts ? call.arguments[2] : 1;
}

long ReceiveFromNetwork(const Call& call, NetworkSocket& socket) {
  Header header;
  MakeHeader(call, header);
  if (call.number != SYS_recvfrom) return Receive(call, socket, header.message, 0);
  auto* const size = call.Pointer<socklen_t>(5);
  header.message.msg_name = call.Pointer<void>(4);
  header.message.msg_namelen = size == nullptr ? 0 : *size;
  const long result = Receive(call, socket, header.message, call.Int(3));
  if (result >= 0 && size != nullptr) *size = header.message.msg_namelen;
  return result;
}

long SendToNetwork(const Call& call, NetworkSocket& socket) {
  Header header;
  MakeHeader(call, header);
  if (call.number == SYS_sendto) {
    header.message.msg_name = call.Pointer<void>(4);
    header.message.msg_namelen = static_cast<socklen_t>(call.arguments[5]);
  }
  return Send(socket, header.message);
}

template <typename Exchange>
long ForEachMessage(const Call& call, Exchange exchange) {
  auto* const messages = call.Pointer<mmsghdr>(1);
  const auto count = static_cast<long>(call.arguments[2] & 0xffffffff);
  for (long i = 0; i < count; ++i) {
    const long result = exchange(messages[i].msg_hdr, i);
    if (result < 0) return i > 0 ? i : result;
    messages[i].msg_len = static_cast<unsigned>(result);
  }
  return count;
}

long OnDatagrams(Call& call, NetworkSocket& socket) {
  switch (call.number) {
    case SYS_sendmsg:
      return Send(socket, *call.Pointer<msghdr>(1));
    case SYS_sendmmsg:
      return ForEachMessage(call, [&](msghdr& message, long) { return Send(socket, message); });
    case SYS_recvmsg:
      return Receive(call, socket, *call.Pointer<msghdr>(1), call.Int(2));
    case SYS_recvmmsg:
      return ForEachMessage(call, [&](msghdr& message, long i) {
        const int flags = call.Int(3);
        const bool at_once = i > 0 && (flags & MSG_WAITFORONE) != 0;
        return Receive(call, socket, message, flags | (at_once ? MSG_DONTWAIT : 0));
      });
    default:
      return IsSend(call.number) ? SendToNetwork(call, socket) : ReceiveFromNetwork(call, socket);
  }
}

// --- all

long Shutdown(Call& call, NetworkSocket& socket, CallFunction plain) {
  if (!socket.connected) return -ENOTCONN;
  if (call.Int(1) != SHUT_RD) socket.ended = true;
  return plain(call);
}

long Close(Call& call, NetworkSocket& socket, CallFunction plain) {
  const long result = plain(call);
  static_cast<void>(ForgetIfClosed(socket));
  return result;
}

long NameOf(const Call& call, const NetworkSocket& socket) {
  const bool own = call.number == SYS_getsockname;
  if (!own && !socket.connected) return -ENOTCONN;
  Place place = own ? socket.local : socket.peer;
  WritePlace(socket, place, call.Pointer<void>(1), call.Pointer<socklen_t>(2));
  return 0;
}

long Control(Call& call, const NetworkSocket& socket, CallFunction plain) {
  const long result = plain(call);
  if (call.arguments[1] == FIONREAD && result == 0 && socket.type == SOCK_DGRAM) {
    int& size = *call.Pointer<int>(2);
    size = std::max(size - static_cast<int>(sizeof(DatagramHead)), 0);
  }
  return result;
}

}  // namespace

bool IsSend(long number) {
  return number == SYS_write || number == SYS_writev || number == SYS_sendto ||
         number == SYS_sendmsg;
}

uint64_t SizeOfParts(const iovec* parts, size_t count) {
  uint64_t size = 0;
  for (size_t i = 0; i < count; ++i) size += parts[i].iov_len;
  return size;
}

std::span<const iovec> PartsOfMessage(const Call& call, iovec& single) {
  if (call.number == SYS_writev || call.number == SYS_readv)
    return {call.Pointer<iovec>(1), call.arguments[2]};
  single = {call.Pointer<void>(1), call.arguments[2]};
  if (call.number != SYS_sendmsg && call.number != SYS_recvmsg) return {&single, 1};
  const auto& message = *call.Pointer<msghdr>(1);
  return {message.msg_iov, message.msg_iovlen};
}

NetworkSocket* NetworkSocketOf(const Call& call) {
  switch (call.number) {
    case SYS_read:
    case SYS_readv:
    case SYS_write:
    case SYS_writev:
    case SYS_close:
    case SYS_ioctl:
    case SYS_bind:
    case SYS_connect:
    case SYS_accept:
    case SYS_accept4:
    case SYS_listen:
    case SYS_getsockname:
    case SYS_getpeername:
    case SYS_getsockopt:
    case SYS_setsockopt:
    case SYS_sendto:
    case SYS_recvfrom:
    case SYS_sendmsg:
    case SYS_recvmsg:
    case SYS_sendmmsg:
    case SYS_recvmmsg:
    case SYS_shutdown:
      return FindSocket(call.Int(0));
    default:
      return nullptr;
  }
}

namespace {

long Choose(Call& call, NetworkSocket& socket, CallFunction plain) {
  switch (call.number) {
    case SYS_close:
      return Close(call, socket, plain);
    case SYS_ioctl:
      return Control(call, socket, plain);
    case SYS_bind:
      return Bind(call, socket);
    case SYS_connect:
      return Connect(call, socket);
    case SYS_accept:
    case SYS_accept4:
      return Accept(call, socket, plain);
    case SYS_listen:
      return Listen(call, socket);
    case SYS_getsockname:
    case SYS_getpeername:
      return NameOf(call, socket);
    case SYS_getsockopt:
      return GetNetworkOption(call, socket);
    case SYS_setsockopt:
      return SetNetworkOption(call, socket);
    case SYS_shutdown:
      return Shutdown(call, socket, plain);
    default:
      return socket.type == SOCK_STREAM ? OnStream(call, socket, plain) : OnDatagrams(call, socket);
  }
}

}  // namespace

long CallOnNetwork(Call& call, NetworkSocket& socket, CallFunction plain) {
  Own().reaches_far = socket.type == SOCK_STREAM;
  const long result = Choose(call, socket, plain);
  Own().reaches_far = false;
  return result;
}

long MakeNetworkSocket(const Call& call) {
  const int family = call.Int(0);
  const int flags = call.Int(1) & (SOCK_CLOEXEC | SOCK_NONBLOCK);
  const int type = call.Int(1) & ~flags;
  const int protocol = call.Int(2);
  const bool internet = family == AF_INET || family == AF_INET6;
  if (!internet && family != AF_NETLINK) return -EAFNOSUPPORT;
  if (!internet && protocol != NETLINK_ROUTE) return -EPROTONOSUPPORT;
  if (internet && type == SOCK_RAW) return -EPERM;
  const int usual = type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
  if (internet && protocol != 0 && protocol != usual) return -EPROTONOSUPPORT;
  const int own_type = internet && type == SOCK_STREAM ? SOCK_STREAM : SOCK_DGRAM;
  const long fd = Syscall(SYS_socket, AF_UNIX, own_type | flags, 0);
  if (fd < 0) return fd;
  const uint32_t id = NewSocketId();
  const SocketName name = LinuxNameOf(id);
  const long error = Syscall(SYS_bind, fd, &name.address, name.size);
  NetworkSocket* const socket =
      error == 0 ? RememberNetworkSocket(static_cast<int>(fd), id) : nullptr;
  if (socket == nullptr) {
    Syscall(SYS_close, fd);
    return error != 0 ? error : -ENFILE;
  }
  socket->family = family;
  socket->type = own_type;
  socket->protocol = internet ? usual : protocol;
  socket->local.ip = AnyOf(*socket);
  return fd;
}

}  // namespace kernel
}  // namespace cmapsim
