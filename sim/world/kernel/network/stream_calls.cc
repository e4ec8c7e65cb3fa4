// Calls on TCP sockets.
#include <signal.h>
#include <sys/time.h>

#include <algorithm>
#include <span>
#include <utility>

#include "sim/world/kernel/network/bytes.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/network/readiness.h"
#include "sim/world/kernel/network/socket_calls.h"
#include "sim/world/kernel/network/tcp.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// An accepted socket inherits these options, which Linux stores on the listener's descriptor.
void InheritOptions(int listener, long fd) {
  for (const int name : {SO_RCVTIMEO, SO_SNDTIMEO, SO_LINGER}) {
    timeval value = {};
    socklen_t size = sizeof value;
    Syscall(SYS_getsockopt, listener, SOL_SOCKET, name, &value, &size);
    if (value.tv_sec != 0 || value.tv_usec != 0) {
      Syscall(SYS_setsockopt, fd, SOL_SOCKET, name, &value, size);
    }
  }
}

char LastByteOf(const msghdr& message) {
  char last = 0;
  for (const iovec& part : std::span(message.msg_iov, message.msg_iovlen)) {
    if (part.iov_len != 0) last = static_cast<const char*>(part.iov_base)[part.iov_len - 1];
  }
  return last;
}

long ReceiveUrgent(NetworkSocket& socket, msghdr& message, int flags) {
  if (!HasUrgent(socket) || IsOn<SOL_SOCKET, SO_OOBINLINE>(socket)) return -EINVAL;
  if ((flags & MSG_PEEK) == 0) socket.tcp.has_urgent = false;
  Parts to(message);
  message.msg_flags = to.left() == 0 ? MSG_OOB | MSG_TRUNC : MSG_OOB;
  if (to.left() == 0) return 0;
  to.Take(1)[0] = socket.tcp.urgent;
  return 1;
}

// Adds to `done` what it gives to the program. Returns false if it stops before an urgent byte.
bool ReadStream(NetworkSocket& socket, Parts& to, int flags, size_t& done) {
  const bool peeks = (flags & MSG_PEEK) != 0;
  const TcpEnd& tcp = socket.tcp;
  for (size_t skipped = peeks ? done : 0; to.left() != 0 && skipped < socket.unread.size;) {
    const uint64_t at = tcp.taken + skipped;
    const bool at_mark = tcp.urgent_end == at + 1;
    if (at_mark && done != 0) return false;
    size_t size = std::min(to.left(), socket.unread.size - skipped);
    if (tcp.urgent_end > at + 1) size = std::min(size, tcp.urgent_end - at - 1);
    if (at_mark && !IsOn<SOL_SOCKET, SO_OOBINLINE>(socket)) {
      size = 1;
    } else if ((flags & MSG_TRUNC) != 0) {
      done += size = to.Take(size).size();
    } else {
      Peek(socket.unread, skipped, to, size);
      done += size;
    }
    peeks ? void(skipped += size) : TakeFromStream(socket, size);
  }
  return true;
}

}  // namespace

long ConnectStream(const Call& call, NetworkSocket& socket) {
  TcpEnd& tcp = socket.tcp;
  const bool begins = !tcp.unreported;
  if (begins) {
    if (tcp.state != TcpState::kNew) return -EISCONN;
    if (const long error = ChoosePeer(call, socket); error != 0) return error;
    BeginConnecting(socket);
    tcp.unreported = true;
    if (IsNonblocking(call.Int(0))) return -EINPROGRESS;
  }
  const long waited = ExchangeOn(call, socket, 0, true,
                                 [&] { return tcp.state == TcpState::kConnects ? -EAGAIN : 0; });
  if (waited == -EAGAIN) return begins ? -EINPROGRESS : -EALREADY;
  if (waited != 0) return waited;
  tcp.unreported = false;
  if (tcp.state == TcpState::kOpen) return 0;
  Disconnect(socket);
  return socket.error != 0 ? -std::exchange(socket.error, 0) : -ECONNABORTED;
}

long ListenOnStream(const Call& call, NetworkSocket& socket) {
  constexpr unsigned kLongestQueue = 4096;  // net.core.somaxconn
  TcpEnd& tcp = socket.tcp;
  if (tcp.state != TcpState::kNew && tcp.state != TcpState::kListens) return -EINVAL;
  // Check the port again: sockets with SO_REUSEADDR share a port only until one of them listens.
  const bool asks_again = tcp.state == TcpState::kNew && socket.bound;
  const long error =
      asks_again ? BindTo(socket, SocketAddress(socket.local)) : BindIfUnbound(socket);
  socket.bound = socket.local.port != 0;
  if (error != 0) return error;
  tcp.state = TcpState::kListens;
  tcp.backlog = static_cast<int>(std::min(static_cast<unsigned>(call.Int(1)), kLongestQueue));
  return 0;
}

long AcceptStream(const Call& call, NetworkSocket& listener) {
  const int flags = call.number == SYS_accept4 ? call.Int(3) : 0;
  if ((flags & ~(SOCK_CLOEXEC | SOCK_NONBLOCK)) != 0) return -EINVAL;
  return ExchangeOn(call, listener, 0, false, [&]() -> long {
    if (listener.tcp.state != TcpState::kListens) return -EINVAL;
    if (listener.tcp.waiting == 0) return -EAGAIN;
    NetworkSocket& socket = *FirstQueuedConnection(listener);
    const long fd = OpenDescriptor(socket, flags);
    if (fd < 0) return fd;
    socket.tcp.listener = 0;
    --listener.tcp.waiting;
    InheritOptions(call.Int(0), fd);
    SettleTokens(static_cast<int>(fd), socket);
    WriteSockaddr(socket.family, socket.peer, call.Pointer<void>(1), call.Pointer<socklen_t>(2));
    return fd;
  });
}

long SendOnStream(const Call& call, NetworkSocket& socket, const msghdr& message, int flags) {
  Parts from(message);
  const size_t size = from.left();
  const long result = ExchangeOn(call, socket, flags, true, [&]() -> long {
    if (socket.tcp.state == TcpState::kConnects) return -EAGAIN;
    if (socket.tcp.state == TcpState::kOpen && !socket.write_shut) {
      WriteStream(socket, from);
      if (from.left() != 0 && socket.tcp.state == TcpState::kOpen) return -EAGAIN;
      if (from.left() == 0 && size != 0 && (flags & MSG_OOB) != 0) {
        MarkUrgent(socket, LastByteOf(message));
      }
      return 0;
    }
    return from.left() == size && socket.error != 0 ? -std::exchange(socket.error, 0) : -EPIPE;
  });
  if (from.left() != size) return static_cast<long>(size - from.left());
  if (result == -EPIPE && (flags & MSG_NOSIGNAL) == 0) {
    Syscall(SYS_tgkill, Me().pid, Me().tid, SIGPIPE);
    ++TheScheduler().signals;
  }
  return result;
}

long ReceiveOnStream(const Call& call, NetworkSocket& socket, msghdr& message, int flags) {
  const TcpEnd& tcp = socket.tcp;
  if ((flags & MSG_ERRQUEUE) != 0) return -EAGAIN;
  if (tcp.state == TcpState::kListens) return -ENOTCONN;
  message.msg_namelen = 0;
  message.msg_controllen = 0;
  message.msg_flags = 0;
  if ((flags & MSG_OOB) != 0) return ReceiveUrgent(socket, message, flags);
  Parts to(message);
  const auto least = static_cast<size_t>(ValueOf<SOL_SOCKET, SO_RCVLOWAT>(socket));
  const size_t wanted = (flags & MSG_WAITALL) != 0 ? to.left() : std::min(least, to.left());
  size_t done = 0;
  const long result = ExchangeOn(call, socket, flags, false, [&]() -> long {
    if (!ReadStream(socket, to, flags, done) || tcp.got_end) return 0;
    if (done >= wanted && (done != 0 || socket.unread.size != 0)) return 0;
    if (socket.error != 0 && done == 0) return -std::exchange(socket.error, 0);
    if (socket.read_shut) return 0;
    return tcp.state == TcpState::kNew ? -ENOTCONN : -EAGAIN;
  });
  return done != 0 ? static_cast<long>(done) : result;
}

}  // namespace kernel
}  // namespace cmapsim
