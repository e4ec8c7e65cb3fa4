#include "sim/world/kernel/calls/network_calls.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstring>
#include <span>

#include "sim/world/kernel/calls/exchange.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/links.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/network/readiness.h"
#include "sim/world/kernel/network/socket_calls.h"
#include "sim/world/kernel/network/socket_table.h"
#include "sim/world/kernel/network/tcp.h"
#include "sim/world/kernel/network/udp.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

long Bind(const Call& call, NetworkSocket& socket) {
  SocketAddress place = {};
  long error = ParseSockaddr(socket, call.Pointer<void>(1), call.arguments[2], place);
  if (error != 0) return error;
  if (socket.family == AF_NETLINK) {
    const auto own = static_cast<uint32_t>(Me().process);
    if (place.ip == kAnyIpv6) std::memcpy(place.ip.data(), &own, sizeof own);
    socket.local = place;
    socket.bound = true;
    return 0;
  }
  if (!IsAny(place.ip) && !HasAddress(socket.node, place.ip) &&
      !IsOn<IPPROTO_IP, IP_FREEBIND>(socket)) {
    return -EADDRNOTAVAIL;
  }
  error = socket.bound ? -EINVAL : BindTo(socket, place);
  if (error != 0) return error;
  socket.chose_address = !IsAny(place.ip);
  socket.chose_port = place.port != 0;
  return 0;
}

long Connect(const Call& call, NetworkSocket& socket) {
  const auto* const family = call.Pointer<sa_family_t>(1);
  if (family == nullptr || call.arguments[2] < sizeof *family || *family != AF_UNSPEC) {
    if (socket.type == SOCK_STREAM) return ConnectStream(call, socket);
    const long error = ChoosePeer(call, socket);
    if (error == 0) socket.connected = true;
    return error;
  }
  socket.connected = false;
  if (socket.family != AF_NETLINK) socket.type == SOCK_STREAM ? Disconnect(socket) : Unbind(socket);
  return 0;
}

long Shutdown(const Call& call, NetworkSocket& socket) {
  const int how = call.Int(1);
  const TcpState state = socket.tcp.state;
  if (how < SHUT_RD || how > SHUT_RDWR) return -EINVAL;
  if (state == TcpState::kListens || state == TcpState::kConnects) {
    if (state == TcpState::kConnects || how != SHUT_WR) Disconnect(socket);
    return 0;
  }
  if (socket.type == SOCK_STREAM && state != TcpState::kOpen) return -ENOTCONN;
  if (how != SHUT_WR) socket.read_shut = true;
  if (how != SHUT_RD) socket.write_shut = true;
  Advance(socket);
  Notify(socket);
  return socket.type == SOCK_STREAM || socket.connected ? 0 : -ENOTCONN;
}

long GetSocketName(const Call& call, const NetworkSocket& socket) {
  const bool own = call.number == SYS_getsockname;
  if (!own && !socket.connected && socket.tcp.state != TcpState::kOpen) return -ENOTCONN;
  WriteSockaddr(socket.family, own ? socket.local : socket.peer, call.Pointer<void>(1),
                call.Pointer<socklen_t>(2));
  return 0;
}

long Control(Call& call, const NetworkSocket& socket, CallFunction plain) {
  const uint64_t request = call.arguments[1];
  const TcpEnd& tcp = socket.tcp;
  if (request != FIONREAD && request != TIOCOUTQ && request != SIOCATMARK) return plain(call);
  if (tcp.state == TcpState::kListens) return -EINVAL;
  if (call.Pointer<int>(2) == nullptr) return -EFAULT;
  uint32_t value = request == TIOCOUTQ ? socket.unsent.size : socket.unread.size;
  if (request == SIOCATMARK) value = tcp.urgent_end == tcp.taken + 1 ? 1 : 0;
  if (request == FIONREAD && socket.type != SOCK_STREAM && value != 0) {
    value = FirstHeadOf(socket.unread).size;
  }
  *call.Pointer<int>(2) = static_cast<int>(value);
  return 0;
}

// --- messages

long ExchangeMessage(const Call& call, NetworkSocket& socket, bool sends, msghdr& message,
                     int flags) {
  if (message.msg_iovlen > IOV_MAX) {
    return call.number == SYS_readv || call.number == SYS_writev ? -EINVAL : -EMSGSIZE;
  }
  for (const iovec& part : std::span(message.msg_iov, message.msg_iovlen)) {
    if (static_cast<ssize_t>(part.iov_len) < 0) return -EINVAL;
    const bool discards = !sends && socket.type == SOCK_STREAM && (flags & MSG_TRUNC) != 0;
    const bool is_used = part.iov_len != 0 && !discards;
    if (is_used && reinterpret_cast<uint64_t>(part.iov_base) < kPage) return -EFAULT;
  }
  if (socket.type == SOCK_STREAM) {
    return sends ? SendOnStream(call, socket, message, flags)
                 : ReceiveOnStream(call, socket, message, flags);
  }
  return sends ? SendAsDatagram(socket, message, flags)
               : ReceiveDatagram(call, socket, message, flags);
}

// Carries out read, write, sendto and the like by building a msghdr from their arguments.
long ExchangeWithoutHeader(const Call& call, NetworkSocket& socket) {
  iovec single = {};
  const std::span<const iovec> parts = PartsOfMessage(call, single);
  msghdr message = {};
  message.msg_iov = const_cast<iovec*>(parts.data());
  message.msg_iovlen = parts.size();
  if (call.number != SYS_sendto && call.number != SYS_recvfrom) {
    const bool is_empty = parts.size() <= IOV_MAX && SizeOfParts(parts.data(), parts.size()) == 0;
    if (is_empty && call.number != SYS_write) return 0;
    return ExchangeMessage(call, socket, IsSend(call.number), message, 0);
  }
  message.msg_name = call.Pointer<void>(4);
  if (call.number == SYS_sendto) {
    message.msg_namelen = static_cast<socklen_t>(call.arguments[5]);
    return ExchangeMessage(call, socket, true, message, call.Int(3));
  }
  auto* const size = call.Pointer<socklen_t>(5);
  message.msg_namelen = size == nullptr ? 0 : *size;
  const long result = ExchangeMessage(call, socket, false, message, call.Int(3));
  if (result >= 0 && size != nullptr) *size = message.msg_namelen;
  return result;
}

long SendFile(const Call& call, NetworkSocket& socket) {
  auto* const given = call.Pointer<off_t>(2);
  const int file = call.Int(1);
  const long begin = given != nullptr ? *given : Syscall(SYS_lseek, file, 0, SEEK_CUR);
  if (begin < 0) return begin == -EBADF ? begin : -EINVAL;
  std::array<char, kPage> bytes;
  long done = 0;
  long result = 0;
  for (uint64_t left = call.arguments[3]; left != 0; left -= static_cast<uint64_t>(result)) {
    result = Syscall(SYS_pread64, file, bytes.data(), std::min(left, bytes.size()), begin + done);
    if (result <= 0) break;
    iovec part = {bytes.data(), static_cast<size_t>(result)};
    msghdr message = {};
    message.msg_iov = &part;
    message.msg_iovlen = 1;
    result = ExchangeMessage(call, socket, true, message, done == 0 ? 0 : MSG_NOSIGNAL);
    done += std::max(result, 0L);
    if (result != static_cast<long>(part.iov_len)) break;
  }
  if (done == 0) return result == -ESPIPE ? -EINVAL : result;
  given != nullptr ? void(*given += done) : void(Syscall(SYS_lseek, file, begin + done, SEEK_SET));
  return done;
}

long DispatchSocketCall(Call& call, NetworkSocket& socket, CallFunction plain) {
  const bool is_stream = socket.type == SOCK_STREAM;
  switch (call.number) {
    case SYS_ioctl:
      return Control(call, socket, plain);
    case SYS_bind:
      return Bind(call, socket);
    case SYS_connect:
      return Connect(call, socket);
    case SYS_accept:
    case SYS_accept4:
      return is_stream ? AcceptStream(call, socket) : -EOPNOTSUPP;
    case SYS_listen:
      return is_stream ? ListenOnStream(call, socket) : -EOPNOTSUPP;
    case SYS_getsockname:
    case SYS_getpeername:
      return GetSocketName(call, socket);
    case SYS_getsockopt:
      return GetNetworkOption(call, socket);
    case SYS_setsockopt:
      return SetNetworkOption(call, socket);
    case SYS_shutdown:
      return Shutdown(call, socket);
    case SYS_sendfile:
      return is_stream ? SendFile(call, socket) : -EINVAL;
    case SYS_sendmsg:
    case SYS_recvmsg:
      if (call.Pointer<msghdr>(1) == nullptr) return -EFAULT;
      return ExchangeMessage(call, socket, call.number == SYS_sendmsg, *call.Pointer<msghdr>(1),
                             call.Int(2));
    case SYS_sendmmsg:
    case SYS_recvmmsg:
      return ExchangeEachMessage(call, [&](msghdr& message, int flags) {
        return ExchangeMessage(call, socket, call.number == SYS_sendmmsg, message, flags);
      });
    case SYS_preadv2:
    case SYS_pwritev2: {
      if (static_cast<off_t>(call.arguments[3]) != -1) return -ESPIPE;
      Call plainer = call;
      plainer.number = call.number == SYS_preadv2 ? SYS_readv : SYS_writev;
      return ExchangeWithoutHeader(plainer, socket);
    }
    default:
      return ExchangeWithoutHeader(call, socket);
  }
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
    case SYS_preadv2:
    case SYS_pwritev2:
    case SYS_sendfile:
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
    case SYS_close_range:
      NoteClosedDescriptors(Me().node);
      return nullptr;
    case SYS_dup2:
    case SYS_dup3:
      return FindSocket(call.Int(1));
    default:
      return nullptr;
  }
}

long CallOnNetwork(Call& call, NetworkSocket& socket, CallFunction plain) {
  if (call.number == SYS_close || call.number == SYS_dup2 || call.number == SYS_dup3) {
    const long result = plain(call);
    CloseIfUnused(socket);
    return result;
  }
  const uint64_t calls = TheScheduler().calls;
  const long result = DispatchSocketCall(call, socket, plain);
  // While this call waited, another thread may have closed its descriptor.
  if (calls == TheScheduler().calls || FindSocket(call.Int(0)) == &socket) {
    SettleTokens(call.Int(0), socket);
  }
  return result;
}

long MakeNetworkSocket(const Call& call) {
  const int family = call.Int(0);
  const int flags = call.Int(1) & (SOCK_CLOEXEC | SOCK_NONBLOCK);
  const int type = call.Int(1) & ~flags;
  const int protocol = call.Int(2);
  const bool internet = family == AF_INET || family == AF_INET6;
  if (type < 0 || type > SOCK_PACKET) return -EINVAL;
  if (!internet && family != AF_NETLINK) return -EAFNOSUPPORT;
  if (type != SOCK_DGRAM && type != SOCK_RAW && (type != SOCK_STREAM || !internet)) {
    return -ESOCKTNOSUPPORT;
  }
  if (!internet && protocol != NETLINK_ROUTE) return -EPROTONOSUPPORT;
  if (internet && type == SOCK_RAW) return -EPERM;
  const int usual = type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
  if (internet && protocol != 0 && protocol != usual) return -EPROTONOSUPPORT;
  NetworkSocket* const socket = NewSocket(Me().node);
  if (socket == nullptr) return -ENFILE;
  socket->family = family;
  socket->type = type;
  socket->protocol = internet ? usual : protocol;
  socket->local.ip = AnyAddressOf(*socket);
  const long fd = OpenDescriptor(*socket, flags);
  fd < 0 ? FreeSocket(*socket) : SettleTokens(static_cast<int>(fd), *socket);
  return fd;
}

}  // namespace kernel
}  // namespace cmapsim
