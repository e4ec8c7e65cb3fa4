// What client code can ask about a socket: its options, its name and its peer's name. The answers
// are the kernel's (socket(7), unix(7)). For the connection to the service they are those observed
// beside a real corosync 3.1.7.
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

#include "sim/host/calls/socket_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/virtual_service.h"
#include "sim/host/sockets/local_socket.h"

namespace cmapsim::inline host {
namespace {

// The largest socket buffer that the kernel allows: net.core.wmem_max of the machine where
// behaviour was observed.
constexpr int kBufferMax = 4194304;
constexpr size_t kPathAt = offsetof(struct sockaddr_un, sun_path);

// `name` is the part of the address after the family. A socket without a name has only the family.
void GiveName(std::string_view name, struct sockaddr* address, socklen_t* size) {
  struct sockaddr_un un = {};
  un.sun_family = AF_UNIX;
  std::memcpy(un.sun_path, name.data(), std::min(name.size(), sizeof un.sun_path));
  const bool is_file = !name.empty() && name[0] != '\0';  // with its NUL
  const auto needed = static_cast<socklen_t>(kPathAt + name.size() + (is_file ? 1 : 0));
  std::memcpy(address, &un, std::min<size_t>({*size, needed, sizeof un}));
  *size = needed;
}

// libqb pads abstract names to the end of the address.
std::string Padded(std::string_view name) {
  if (name.empty()) return {};
  std::string padded(sizeof(sockaddr_un::sun_path), '\0');
  name.copy(padded.data() + 1, padded.size() - 1);
  return padded;
}

int TypeOf(const Descriptor& d) {
  if (d.kind == Descriptor::Kind::kObject) return d.object->SocketType();
  return d.kind == Descriptor::Kind::kStream ? SOCK_STREAM : SOCK_DGRAM;
}

struct timeval ToTimeval(Nanos ns) {
  return {ns / kSecond, ns % kSecond / kMicrosecond};
}

// Copies as many bytes of the answer as there is room for.
template <typename T>
int Give(const T& answer, void* value, socklen_t* size) {
  const auto length = static_cast<socklen_t>(std::min<size_t>(*size, sizeof answer));
  std::memcpy(value, &answer, length);
  *size = length;
  return 0;
}

int TakeError(Descriptor& d) {
  if (!d.reset) return 0;
  d.reset = false;
  return ECONNRESET;
}

}  // namespace

// For datagrams the peer is nobody. For the stream to the service it is the service's process, and
// for the client's own sockets the client itself.
struct ucred PeerOf(VirtualHost& host, const Descriptor& d) {
  constexpr struct ucred kNobody = {0, static_cast<uid_t>(-1), static_cast<gid_t>(-1)};
  if (d.kind == Descriptor::Kind::kStream) {
    return d.connected ? ucred{host.service().pid(), 0, 0} : kNobody;
  }
  if (d.kind != Descriptor::Kind::kObject) return kNobody;
  const auto* const local = dynamic_cast<const LocalSocket*>(d.object.get());
  if (local != nullptr && !local->connected() && !local->listens()) return kNobody;
  if (dynamic_cast<const LocalDatagrams*>(d.object.get()) != nullptr) return kNobody;
  return {kClientPid, geteuid(), getegid()};
}

bool IsSocket(const Descriptor& d) {
  if (d.kind == Descriptor::Kind::kObject) return d.object->IsSocket();
  return d.kind != Descriptor::Kind::kFile;
}

int SocketName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size) {
  const Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  std::string name = Padded(d->name);
  if (auto* const local = dynamic_cast<LocalSocket*>(d->object.get())) name = local->name().text();
  if (auto* const datagrams = dynamic_cast<LocalDatagrams*>(d->object.get())) {
    name = datagrams->name().text();
  }
  GiveName(name, address, size);
  return 0;
}

void SenderName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size) {
  const Descriptor* const d = host.descriptors().Find(fd);
  const auto* const datagrams =
      d == nullptr ? nullptr : dynamic_cast<const LocalDatagrams*>(d->object.get());
  if (datagrams == nullptr || datagrams->sender().empty()) {
    *size = 0;
  } else {
    GiveName(datagrams->sender(), address, size);
  }
}

int PeerName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size) {
  const Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  const auto* const local = dynamic_cast<const LocalSocket*>(d->object.get());
  const auto* const datagrams = dynamic_cast<const LocalDatagrams*>(d->object.get());
  if (local != nullptr && !local->connected()) return -ENOTCONN;
  if (datagrams != nullptr && datagrams->peer() == nullptr) return -ENOTCONN;
  if (d->kind != Descriptor::Kind::kObject && !d->connected) return -ENOTCONN;
  std::string name;
  if (local != nullptr) name = local->peer_name();
  if (datagrams != nullptr) name = datagrams->PeerName();
  if (d->kind == Descriptor::Kind::kStream) name = Padded("cmap");
  if (d->kind == Descriptor::Kind::kDatagram) {
    name = Padded(host.service().connection(d->connection).base +
                  (d->channel == 1 ? "-cmap-event-tx" : "-cmap-request"));
  }
  GiveName(name, address, size);
  return 0;
}

int GetSocketOption(VirtualHost& host, int fd, int level, int option, void* value,
                    socklen_t* size) {
  Descriptor* d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  if (level != SOL_SOCKET) return -EOPNOTSUPP;
  if (static_cast<int>(*size) < 0) return -EINVAL;
  const auto* const local = dynamic_cast<const LocalSocket*>(d->object.get());
  switch (option) {
    case SO_SNDBUF:
      return Give(d->send_buffer, value, size);
    case SO_RCVBUF:
      return Give(d->receive_buffer, value, size);
    case SO_ERROR:
      return Give(TakeError(*d), value, size);
    case SO_TYPE:
      return Give(TypeOf(*d), value, size);
    case SO_DOMAIN:
      return Give(AF_UNIX, value, size);
    case SO_ACCEPTCONN:
      return Give(local != nullptr && local->listens() ? 1 : 0, value, size);
    case SO_PASSCRED:
      return Give(d->pass_credentials ? 1 : 0, value, size);
    case SO_PEERCRED:
      return Give(PeerOf(host, *d), value, size);
    case SO_RCVTIMEO:
      return Give(ToTimeval(d->receive_timeout_ns), value, size);
    case SO_SNDTIMEO:
      return Give(ToTimeval(d->send_timeout_ns), value, size);
    case SO_LINGER:
      return Give(linger{0, 0}, value, size);
    case SO_RCVLOWAT:
    case SO_SNDLOWAT:
      return Give(1, value, size);
    case SO_PROTOCOL:
    case SO_DEBUG:
    case SO_REUSEADDR:
    case SO_REUSEPORT:
    case SO_KEEPALIVE:
    case SO_BROADCAST:
    case SO_DONTROUTE:
    case SO_OOBINLINE:
    case SO_PRIORITY:
    case SO_TIMESTAMP:
    case SO_MARK:
      return Give(0, value, size);
    default:
      return -ENOPROTOOPT;
  }
}

int SetSocketOption(VirtualHost& host, int fd, int level, int option, const void* value,
                    socklen_t size) {
  Descriptor* d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  if (level != SOL_SOCKET) return -EOPNOTSUPP;
  if (size < sizeof(int)) return -EINVAL;
  if (option == SO_RCVTIMEO || option == SO_SNDTIMEO) {
    struct timeval time = {};
    if (size < sizeof time) return -EINVAL;
    std::memcpy(&time, value, sizeof time);
    (option == SO_RCVTIMEO ? d->receive_timeout_ns : d->send_timeout_ns) =
        time.tv_sec * kSecond + time.tv_usec * kMicrosecond;
    return 0;
  }
  int number = 0;
  std::memcpy(&number, value, sizeof number);
  // The kernel doubles what is asked for, to have room for its own bookkeeping (socket(7)).
  if (option == SO_SNDBUF) {
    d->send_buffer = 2 * std::min(number, kBufferMax);
  } else if (option == SO_RCVBUF) {
    d->receive_buffer = 2 * std::min(number, kBufferMax);
  } else if (option == SO_PASSCRED) {
    d->pass_credentials = number != 0;
  }
  return 0;
}

}  // namespace cmapsim::host
