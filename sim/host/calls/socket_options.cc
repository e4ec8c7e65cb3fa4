// What client code can ask about a socket: its options, its name and its peer's name. The answers
// are the kernel's (socket(7), unix(7)). For the connection to the service they are those observed
// beside a real corosync 3.1.7.
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

#include "sim/host/calls/socket_calls.h"
#include "sim/host/machine/timer_settings.h"
#include "sim/host/machine/virtual_host.h"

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

// Copies as many bytes of the answer as there is room for.
template <typename T>
int Give(const T& answer, void* value, socklen_t* size) {
  const auto length = static_cast<socklen_t>(std::min<size_t>(*size, sizeof answer));
  std::memcpy(value, &answer, length);
  *size = length;
  return 0;
}

}  // namespace

int SocketName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  GiveName(d->socket()->Name(), address, size);
  return 0;
}

void SenderName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size) {
  Descriptor* d = nullptr;
  const std::string_view sender = FindSocket(host, fd, d) == 0 ? d->socket()->Sender() : "";
  sender.empty() ? void(*size = 0) : GiveName(sender, address, size);
}

int PeerName(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  const std::optional<std::string> name = d->socket()->PeerName();
  if (!name) return -ENOTCONN;
  GiveName(*name, address, size);
  return 0;
}

int GetSocketOption(VirtualHost& host, int fd, int level, int option, void* value,
                    socklen_t* size) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  if (level != SOL_SOCKET) return -EOPNOTSUPP;
  if (static_cast<int>(*size) < 0) return -EINVAL;
  VirtualSocket& socket = *d->socket();
  switch (option) {
    case SO_SNDBUF:
      return Give(d->options.send_buffer, value, size);
    case SO_RCVBUF:
      return Give(d->options.receive_buffer, value, size);
    case SO_ERROR:
      return Give(socket.TakeError(), value, size);
    case SO_TYPE:
      return Give(socket.type(), value, size);
    case SO_DOMAIN:
      return Give(AF_UNIX, value, size);
    case SO_ACCEPTCONN:
      return Give(socket.Listens() ? 1 : 0, value, size);
    case SO_PASSCRED:
      return Give(d->options.pass_credentials ? 1 : 0, value, size);
    case SO_PEERCRED:
      return Give(socket.Peer(), value, size);
    case SO_RCVTIMEO:
      return Give(ToTimeval(std::max<Nanos>(d->options.receive_timeout_ns, 0)), value, size);
    case SO_SNDTIMEO:
      return Give(ToTimeval(std::max<Nanos>(d->options.send_timeout_ns, 0)), value, size);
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
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  if (level != SOL_SOCKET) return -EOPNOTSUPP;
  if (size < sizeof(int)) return -EINVAL;
  if (option == SO_RCVTIMEO || option == SO_SNDTIMEO) {
    struct timeval time = {};
    if (size < sizeof time) return -EINVAL;
    std::memcpy(&time, value, sizeof time);
    const Nanos timeout_ns = time.tv_sec * kSecond + time.tv_usec * kMicrosecond;
    (option == SO_RCVTIMEO ? d->options.receive_timeout_ns : d->options.send_timeout_ns) =
        timeout_ns == 0 ? -1 : timeout_ns;
    return 0;
  }
  int number = 0;
  std::memcpy(&number, value, sizeof number);
  // The kernel doubles what is asked for, to have room for its own bookkeeping (socket(7)).
  if (option == SO_SNDBUF) {
    d->options.send_buffer = 2 * std::min(number, kBufferMax);
  } else if (option == SO_RCVBUF) {
    d->options.receive_buffer = 2 * std::min(number, kBufferMax);
  } else if (option == SO_PASSCRED) {
    d->options.pass_credentials = number != 0;
  }
  return 0;
}

}  // namespace cmapsim::host
