#include "sim/host/calls/socket_calls.h"

#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <memory>
#include <string>
#include <utility>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/needs_world.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/client_ends.h"
#include "sim/host/service/virtual_service.h"

namespace cmapsim::inline host {
namespace {

// Whether a datagram socket of the client has this abstract name.
bool IsBound(VirtualHost& host, std::string_view name) {
  if (ServiceDatagrams* const* const held = host.service().FindBound(name)) return *held != nullptr;
  bool found = false;
  host.descriptors().ForEach([&](int, const Descriptor& d) {
    const auto* const other = d.As<ServiceDatagrams>();
    found = found || (other != nullptr && other->bound() == name);
  });
  return found;
}

// Whether the name belongs to a connection that uses sockets instead of shared memory.
bool IsOfService(VirtualService& service, std::string_view name) {
  const int index = service.FindConnection(name);
  return index >= 0 && !service.connection(index).SocketOf(name).empty();
}

// What connect(2) returns to a library that does not mean the service. A library that listens is
// in a world, so here nobody does.
int ConnectToNobody(const struct sockaddr* address, socklen_t size) {
  int error = 0;
  const std::string name(NameIn(address, size, error));
  if (name.empty()) return -EINVAL;
  struct stat status;
  return name[0] != '\0' && Real().stat(name.c_str(), &status) != 0 ? -errno : -ECONNREFUSED;
}

// Adds the sender's credentials (unix(7), SCM_CREDENTIALS) where there is room for them.
void GiveCredentials(const struct ucred& sender, struct msghdr* message, size_t room) {
  if (room < CMSG_SPACE(sizeof sender)) return;
  message->msg_controllen = CMSG_SPACE(sizeof sender);
  struct cmsghdr* const header = CMSG_FIRSTHDR(message);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_CREDENTIALS;
  header->cmsg_len = CMSG_LEN(sizeof sender);
  std::memcpy(CMSG_DATA(header), &sender, sizeof sender);
}

}  // namespace

int FindSocket(VirtualHost& host, int fd, Descriptor*& d) {
  d = host.descriptors().Find(fd);
  return d == nullptr ? -EBADF : d->object->IsSocket() ? 0 : -ENOTSOCK;
}

std::string_view NameIn(const struct sockaddr* address, socklen_t size, int& error) {
  constexpr size_t kNameAt = offsetof(struct sockaddr_un, sun_path);
  error = 0;
  if (address == nullptr || size < sizeof(sa_family_t) || size > sizeof(struct sockaddr_un) ||
      address->sa_family != AF_UNIX) {
    error = -EINVAL;
    return {};
  }
  const auto* const un = reinterpret_cast<const struct sockaddr_un*>(address);
  const std::string_view name(un->sun_path, size - std::min<size_t>(size, kNameAt));
  return !name.empty() && name[0] != '\0' ? name.substr(0, name.find('\0')) : name;
}

std::string_view AbstractName(const struct sockaddr* address, socklen_t size) {
  if (address == nullptr || size <= offsetof(struct sockaddr_un, sun_path) + 1) return {};
  const auto* un = reinterpret_cast<const struct sockaddr_un*>(address);
  if (un->sun_family != AF_UNIX || un->sun_path[0] != '\0') return {};
  const size_t most =
      std::min<size_t>(size - offsetof(struct sockaddr_un, sun_path), sizeof un->sun_path) - 1;
  return {un->sun_path + 1, strnlen(un->sun_path + 1, most)};
}

int OpenSocket(VirtualHost& host, int domain, int type, int protocol) {
  if (domain != AF_UNIX) return -EAFNOSUPPORT;
  if (protocol != 0 && protocol != AF_UNIX) return -EPROTONOSUPPORT;
  switch (type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) {
    case SOCK_STREAM:
      return host.descriptors().Open(std::make_unique<ServiceStream>(host.service()), type);
    case SOCK_DGRAM:
      return host.descriptors().Open(std::make_unique<ServiceDatagrams>(host.service()), type);
    case SOCK_SEQPACKET:
      return ProgramOrWorld(host).sockets().OpenPackets(type);
    default:
      return -ESOCKTNOSUPPORT;
  }
}

int ConnectSocket(VirtualHost& host, int fd, const struct sockaddr* address, socklen_t size) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  const std::string_view name = AbstractName(address, size);
  const bool is_library = host.program() == nullptr;
  if (auto* const stream = d->As<ServiceStream>()) {
    if (stream->connected()) return -EISCONN;
    if (name == kServiceName) return stream->Connect();
  } else if (auto* const datagrams = d->As<ServiceDatagrams>()) {
    if (datagrams->Connect(name)) return 0;
    if (!is_library && !datagrams->bound().empty()) return -ECONNREFUSED;
  }
  if (is_library && (name.empty() || !IsBound(host, name))) return ConnectToNobody(address, size);
  return ProgramOrWorld(host).sockets().Connect(*d, address, size);
}

// A library may take any name from a broken answer of the service. It needs no world for that.
int BindSocket(VirtualHost& host, int fd, const struct sockaddr* address, socklen_t size) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  const std::string_view name = AbstractName(address, size);
  auto* const datagrams = d->As<ServiceDatagrams>();
  if (datagrams != nullptr && !datagrams->bound().empty()) return -EINVAL;
  if (datagrams == nullptr || name.empty() ||
      (host.program() != nullptr && !IsOfService(host.service(), name))) {
    return ProgramOrWorld(host).sockets().Bind(*d, address, size);
  }
  if (IsBound(host, name)) return -EADDRINUSE;
  datagrams->Bind(name);
  return 0;
}

int ListenAt(VirtualHost& host, int fd, int backlog) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  return ProgramOrWorld(host).sockets().Listen(*d, backlog);
}

int AcceptConnection(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size,
                     int flags) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  const int made = ProgramOrWorld(host).sockets().Accept(*d, flags);
  if (made >= 0 && address != nullptr) PeerName(host, made, address, size);
  return made;
}

int ShutdownSocket(VirtualHost& host, int fd, int how) {
  Descriptor* const d = host.descriptors().Find(fd);
  const int result = d == nullptr ? -EBADF : d->object->Shutdown(how);
  // Linux lets unix sockets do this unconnected. Plans keep their traces.
  return result == -ENOTCONN && host.program() != nullptr ? 0 : result;
}

ssize_t SendBytes(VirtualHost& host, int fd, std::string_view bytes, int flags,
                  const struct sockaddr* address, socklen_t size) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  if (address == nullptr) return WriteObject(host, *d, bytes, flags);
  return ProgramOrWorld(host).sockets().SendTo(*d, bytes, flags, address, size);
}

ssize_t ReceiveBytes(VirtualHost& host, int fd, void* out, size_t size, int flags) {
  Descriptor* d = nullptr;
  if (const int error = FindSocket(host, fd, d)) return error;
  return ReadObject(host, *d, out, size, flags);
}

// readv(2) comes here too, with any descriptor.
ssize_t ReceiveMessage(VirtualHost& host, int fd, struct msghdr* message, int flags) {
  Descriptor* d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  const ssize_t total = ReadIntoParts(host, *d, message->msg_iov, message->msg_iovlen, flags);
  if (total < 0) return total;

  auto* const sender = static_cast<struct sockaddr*>(message->msg_name);
  if (sender != nullptr) SenderName(host, fd, sender, &message->msg_namelen);
  message->msg_flags = 0;
  const size_t room = std::exchange(message->msg_controllen, 0);
  // Another task may have closed it meanwhile.
  if (total > 0 && FindSocket(host, fd, d) == 0 && d->options.pass_credentials) {
    GiveCredentials(d->socket()->Peer(), message, room);
  }
  return total;
}

}  // namespace cmapsim::host
