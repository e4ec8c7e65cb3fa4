#include "sim/host/idle/idle_sockets.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <algorithm>
#include <cstring>

#include "sim/host/idle/idle_calls.h"
#include "sim/host/idle/open_files.h"
#include "sim/host/idle/socket_pair.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr int kSocketFlags = SOCK_NONBLOCK | SOCK_CLOEXEC;

bool NeedsConnection(const ServiceSocket& socket) {
  return socket.type == SOCK_STREAM || socket.type == SOCK_SEQPACKET;
}

class SilentSocket final : public ServiceSocket {
 public:
  static constexpr Kind kKind = Kind::kSilentSocket;
  explicit SilentSocket(VirtualService& service) : ServiceSocket(service, kKind) {}

  short Readiness() override {
    if (NeedsConnection(*this)) return listens ? short{0} : short{POLLOUT | POLLHUP};
    return shut_ ? short{POLLIN | POLLOUT} : short{POLLOUT};
  }
  ssize_t Read(char* /*out*/, size_t /*size*/, bool /*peek*/) override {
    return NeedsConnection(*this) ? -ENOTCONN : shut_ ? 0 : -EAGAIN;
  }
  ssize_t Write(std::string_view bytes) override {
    if (NeedsConnection(*this)) return domain == AF_UNIX ? -ENOTCONN : -EPIPE;
    return peer.empty() && domain != AF_NETLINK ? -EDESTADDRREQ : std::ssize(bytes);
  }
  // Linux wakes a reader even if the call fails.
  int Shutdown(int how) override {
    shut_ = shut_ || how != SHUT_WR;
    Wake(POLLIN);
    return peer.empty() ? ServiceSocket::Shutdown(how) : 0;
  }

  std::string peer;  // the address that a datagram socket is connected to
};

std::string BytesOf(const sockaddr* address, socklen_t size) {
  return {reinterpret_cast<const char*>(address), size};
}

// Empty unless it is a unix address in the file system.
std::string PathIn(const std::string& address, int domain) {
  return domain == AF_UNIX ? address.substr(sizeof(sa_family_t)).c_str() : "";
}

// The two bytes of the port, or nothing.
std::string_view PortIn(std::string_view address, int domain) {
  const bool has_port = (domain == AF_INET || domain == AF_INET6) && !address.empty();
  return has_port ? address.substr(offsetof(sockaddr_in, sin_port), sizeof(in_port_t)) : "";
}

size_t SizeOfAddress(int domain) {
  return domain == AF_INET      ? sizeof(sockaddr_in)
         : domain == AF_INET6   ? sizeof(sockaddr_in6)
         : domain == AF_NETLINK ? sizeof(sockaddr_nl)
                                : sizeof(sa_family_t);
}

std::string UnnamedAddress(int domain) {
  std::string bytes(SizeOfAddress(domain), '\0');
  bytes[0] = static_cast<char>(domain);
  return bytes;
}

int CopyAddressOut(std::string_view bytes, sockaddr* address, socklen_t* size) {
  if (address == nullptr || size == nullptr) return -EFAULT;
  bytes.copy(reinterpret_cast<char*>(address), std::exchange(*size, bytes.size()));
  return 0;
}

int CheckAddress(const ServiceSocket& socket, const sockaddr* address, socklen_t size) {
  if (address == nullptr) return -EFAULT;
  return size < SizeOfAddress(socket.domain) || size > sizeof(sockaddr_storage) ? -EINVAL : 0;
}

// Whether one of the program's sockets of the same kind has this address, and `holds` for it.
template <typename Holds>
bool HasSocketAt(VirtualHost& host, const ServiceSocket& like, const std::string& address,
                 Holds holds) {
  bool has = false;
  const std::string path = PathIn(address, like.domain);
  host.descriptors().ForEach([&](int /*fd*/, VirtualFile& file) {
    if (!file.IsSocket()) return;
    const auto& other = static_cast<ServiceSocket&>(file);
    if (other.domain != like.domain || other.type != like.type || other.address.empty()) return;
    const bool same =
        path.empty() ? other.address == address : PathIn(other.address, like.domain) == path;
    has = has || (same && holds(other));
  });
  return has;
}

// Whether a connection or a datagram to this address would reach the program itself.
bool WouldReachOwnSocket(VirtualHost& host, const ServiceSocket& socket, std::string address) {
  const auto receives = [](const ServiceSocket& it) { return it.listens || !NeedsConnection(it); };
  if (socket.domain == AF_NETLINK) return false;
  if (HasSocketAt(host, socket, address, receives)) return true;
  if (socket.domain != AF_INET || address[offsetof(sockaddr_in, sin_addr)] != IN_LOOPBACKNET)
    return false;
  address.replace(offsetof(sockaddr_in, sin_addr), sizeof(in_addr), sizeof(in_addr), '\0');
  return HasSocketAt(host, socket, address, receives);
}

// Returns the result of connecting or sending to this address. That is 0 only for a datagram to the
// network, which is then lost, and otherwise -errno.
int ResultOfSendingTo(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                      socklen_t size) {
  if (const int error = CheckAddress(socket, address, size)) return error;
  const std::string bytes = BytesOf(address, size);
  if (WouldReachOwnSocket(host, socket, bytes)) host.NeedWorld("a connection to its own socket");
  if (socket.domain != AF_UNIX && !NeedsConnection(socket)) return 0;
  host.pretended().Note(Pretence::kRefusedConnection);
  const std::string path = PathIn(bytes, socket.domain);
  const int error =
      path.empty() ? 0 : host.files().Find(AT_FDCWD, path.c_str(), Links::kFollow).error;
  return error != 0 ? error : -ECONNREFUSED;
}

int Listen(VirtualHost& host, ServiceSocket& socket) {
  if (!NeedsConnection(socket)) return -EOPNOTSUPP;
  if (socket.connected() || (socket.domain == AF_UNIX && socket.address.empty())) return -EINVAL;
  if (!std::exchange(socket.listens, true)) host.pretended().Note(Pretence::kSilentSocket);
  return 0;
}

// Only a signal, a timeout or shutdown(2) ends the wait.
int Accept(HostCall& call, ServiceSocket& socket) {
  VirtualHost& host = call.host;
  if (!socket.listens) return NeedsConnection(socket) ? -EINVAL : -EOPNOTSUPP;
  if (socket.nonblocking) return -EAGAIN;
  socket.Hold();
  const WakeReason woken = host.waits().Until(
      host.time().After(socket.options.receive_timeout_ns), [&] { return !socket.listens; },
      "accept", OnSignal::kRestart);
  host.descriptors().Release(socket);
  return woken == WakeReason::kReady ? -EINVAL : woken == WakeReason::kTimeout ? -EAGAIN : -EINTR;
}

int GetPeerName(ServiceSocket& socket, sockaddr* address, socklen_t* size) {
  if (const auto* const silent = socket.As<SilentSocket>(); silent && !silent->peer.empty())
    return CopyAddressOut(silent->peer, address, size);
  return socket.connected() ? CopyAddressOut(UnnamedAddress(AF_UNIX), address, size) : -ENOTCONN;
}

int OpenSocketPair(VirtualHost& host, int domain, int type, int* fds) {
  const int kind = type & ~kSocketFlags;
  if (domain != AF_UNIX) return -EOPNOTSUPP;
  if (kind != SOCK_STREAM && kind != SOCK_DGRAM && kind != SOCK_SEQPACKET) return -EINVAL;
  if (fds == nullptr) return -EFAULT;
  if (host.descriptors().open_count() + 2 > Descriptors::kMost) return -EMFILE;
  const ucred own = {kClientPid, host.surroundings().user(), host.surroundings().group()};
  auto [first, second] = PairedSocket::MakePair(host.service(), kind, own);
  first->is_internal = second->is_internal = true;
  fds[0] = host.descriptors().Open(std::move(first), type);
  fds[1] = host.descriptors().Open(std::move(second), type);
  return 0;
}

}  // namespace

int OpenSilentSocket(VirtualHost& host, int domain, int type) {
  if (domain <= AF_UNSPEC || domain >= AF_MAX) return -EAFNOSUPPORT;
  auto socket = std::make_unique<SilentSocket>(host.service());
  socket->domain = domain;
  socket->type = type & ~kSocketFlags;
  if (socket->type < SOCK_STREAM || socket->type > SOCK_PACKET) return -EINVAL;
  if (!NeedsConnection(*socket)) host.pretended().Note(Pretence::kSilentSocket);
  return host.descriptors().Open(std::move(socket), type);
}

int BindSilently(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                 socklen_t size) {
  constexpr int kFirstFreePort = 32768;
  if (const int error = CheckAddress(socket, address, size)) return error;
  if (!socket.address.empty()) return -EINVAL;
  std::string bytes = BytesOf(address, size);
  const auto is_taken = [&] {
    return HasSocketAt(host, socket, bytes, [](const ServiceSocket&) { return true; });
  };
  if (const std::string path = PathIn(bytes, socket.domain); !path.empty()) {
    PathEntry entry = host.files().FindName(AT_FDCWD, path.c_str());
    const int error = host.files().Create(entry, S_IFSOCK | socket.permissions);
    if (error != 0) return error == -EEXIST ? -EADDRINUSE : error;
    bytes.resize(sizeof(sa_family_t) + path.size() + 1);
  } else if (PortIn(bytes, socket.domain) == std::string_view("\0\0", 2)) {
    in_port_t port = kFirstFreePort;
    do {
      const in_port_t ordered = htons(port++);
      std::memcpy(&bytes[offsetof(sockaddr_in, sin_port)], &ordered, sizeof ordered);
    } while (is_taken());
  } else if (socket.domain == AF_UNIX && size > sizeof(sa_family_t) && is_taken()) {
    return -EADDRINUSE;
  }
  socket.address = std::move(bytes);
  if (socket.As<ServiceDatagrams>() != nullptr) host.pretended().Note(Pretence::kSilentSocket);
  return 0;
}

int ConnectToNobody(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                    socklen_t size) {
  if (const int error = ResultOfSendingTo(host, socket, address, size)) return error;
  socket.As<SilentSocket>()->peer = BytesOf(address, size);
  return 0;
}

ssize_t SendToNobody(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                     socklen_t size, size_t bytes) {
  if (NeedsConnection(socket)) return socket.connected() ? -EISCONN : -ENOTCONN;
  const int error = ResultOfSendingTo(host, socket, address, size);
  return error != 0 ? error : static_cast<ssize_t>(bytes);
}

int GetOwnName(const ServiceSocket& socket, sockaddr* address, socklen_t* size) {
  return CopyAddressOut(socket.address.empty() ? UnnamedAddress(socket.domain) : socket.address,
                        address, size);
}

std::optional<long> ServeSocketCall(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  const auto first = static_cast<int>(a[0]);
  const auto second = static_cast<int>(a[1]);
  // Runs the body as an interposed call does.
  const auto on_socket = [&](LibcCall id, auto body) -> long {
    VirtualFile* const file = host.descriptors().Find(first);
    if (file == nullptr || !file->IsSocket())
      return host.descriptors().IsOpen(first) ? -ENOTSOCK : -EBADF;
    const HarnessScope harness;
    return OnSocket(id, first, body) < 0 ? -errno : 0;
  };
  switch (call.number) {
    case SYS_socketpair:
      return OpenSocketPair(host, first, second, PointerIn<int>(a[3]));
    case SYS_listen:
      return on_socket(LibcCall::listen,
                       [&](HostCall&, ServiceSocket& socket) { return Listen(host, socket); });
    case SYS_accept:
    case SYS_accept4:
      return on_socket(LibcCall::accept, Accept);
    case SYS_getpeername:
      return on_socket(LibcCall::getpeername, [&](HostCall&, ServiceSocket& socket) {
        return GetPeerName(socket, PointerIn<sockaddr>(a[1]), PointerIn<socklen_t>(a[2]));
      });
    // The C library opens this socket for itself. Allow only a unix socket, which the library needs
    // to ask for the names of interfaces. On another kind of socket it would wait for ever for an
    // answer, as in getifaddrs(3).
    case SYS_socket:
      return first == AF_UNIX ? AdoptRealDescriptor(host, call.Make(), second) : -EAFNOSUPPORT;
    case SYS_connect:
    case SYS_bind:
    case SYS_shutdown:
    case SYS_getsockname:
    case SYS_getsockopt:
    case SYS_setsockopt:
    case SYS_sendto:
    case SYS_sendmsg:
    case SYS_recvfrom:
    case SYS_recvmsg:
      if (call.number == SYS_connect && host.descriptors().IsOwn(first)) return -ECONNREFUSED;
      if (host.descriptors().FindAs<PlainFile>(first) != nullptr) return -ENOTSOCK;
      return std::nullopt;
    default:
      return std::nullopt;
  }
}

}  // namespace host
}  // namespace cmapsim
