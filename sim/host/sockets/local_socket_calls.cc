// The calls of client code that listens and connects to itself (sockets/local_socket.h).
#include <poll.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/socket_calls.h"
#include "sim/host/guest/needs_world.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/outside/idle_processes.h"
#include "sim/host/sockets/local_socket.h"

namespace cmapsim::inline host {
namespace {

constexpr size_t kNameAt = offsetof(struct sockaddr_un, sun_path);

// The part of the address after the family. A file's name ends at its NUL. `error` is 0 or -errno.
std::string_view NameIn(const struct sockaddr* address, socklen_t size, int& error) {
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

// A LocalSocket or LocalDatagrams.
template <typename Socket>
Socket* FindAt(VirtualHost& host, std::string_view name, const struct stat* status) {
  Socket* found = nullptr;
  host.descriptors().ForEach([&](int, const Descriptor& d) {
    auto* const local = dynamic_cast<Socket*>(d.object.get());
    if (local != nullptr && local->name().IsAt(name, status)) found = local;
  });
  return found;
}

// The socket that connect(2) and sendto(2) find at `name`. If it is null, `error` says why.
template <typename Socket>
Socket* FindPeer(VirtualHost& host, std::string_view name, int& error) {
  struct stat status = {};
  const bool is_file = !name.empty() && name[0] != '\0';
  error = name.empty() ? -EINVAL : 0;
  if (is_file && Real().stat(std::string(name).c_str(), &status) != 0) error = -errno;
  if (error != 0) return nullptr;
  Socket* const found = FindAt<Socket>(host, name, is_file ? &status : nullptr);
  if (found == nullptr) error = -ECONNREFUSED;
  return found;
}

// Turns an unused socket into a local one, which connects the client to itself.
template <typename Socket, typename... Arguments>
Socket& BecomeLocal(VirtualHost& host, Descriptor& d, Arguments... arguments) {
  if (d.kind != Descriptor::Kind::kObject) {
    d.kind = Descriptor::Kind::kObject;
    d.object = std::make_unique<Socket>(arguments...);
    d.object->Attach(host.descriptors(), d);
  }
  return static_cast<Socket&>(*d.object);
}

bool HasName(VirtualFile& socket) {
  auto* const stream = dynamic_cast<LocalSocket*>(&socket);
  auto* const datagrams = dynamic_cast<LocalDatagrams*>(&socket);
  return (stream != nullptr && !stream->name().text().empty()) ||
         (datagrams != nullptr && !datagrams->name().text().empty());
}

bool IsStreamOfOwn(const Descriptor& d) {
  return d.kind == Descriptor::Kind::kStream ||
         dynamic_cast<LocalSocket*>(d.object.get()) != nullptr;
}
bool IsDatagramOfOwn(const Descriptor& d) {
  return d.kind == Descriptor::Kind::kDatagram ||
         dynamic_cast<LocalDatagrams*>(d.object.get()) != nullptr;
}

// Chooses a name as the kernel does for a socket that is bound without a name (unix(7), autobind).
std::string FreeName(VirtualHost& host) {
  for (unsigned i = 1;; ++i) {
    char text[8];
    std::snprintf(text, sizeof text, "%05x", i);
    std::string name = std::string(1, '\0') + text;
    if (FindAt<LocalSocket>(host, name, nullptr) == nullptr &&
        FindAt<LocalDatagrams>(host, name, nullptr) == nullptr) {
      return name;
    }
  }
}

// Connects to a real listener. It belongs to a process that the program has started, or to the
// program itself, whose own sockets are real once it has started a process
// (LocalSocket::GoToKernel). Returns 0 or -errno, and `otherwise` if nobody listens.
int ConnectToStarted(VirtualHost& host, const Descriptor& d, int type,
                     const struct sockaddr* address, socklen_t size, int otherwise) {
  if (!host.outside().OthersBegan()) return otherwise;
  const int real = Real().socket(AF_UNIX, type | SOCK_CLOEXEC, 0);
  if (real < 0) return otherwise;
  struct ucred peer = {};
  socklen_t peer_size = sizeof peer;
  const bool found = Real().connect(real, address, size) == 0 &&
                     Real().getsockopt(real, SOL_SOCKET, SO_PEERCRED, &peer, &peer_size) == 0 &&
                     (type == SOCK_DGRAM || peer.pid == Real().getpid() || StartedHere(peer.pid));
  if (found) {
    GiveToKernel(host, d, real);
  } else {
    Real().close(real);
  }
  return found ? 0 : otherwise;
}

// Makes the socket real, because real processes may use its name from now on.
int ShowToStarted(VirtualHost& host, int result) {
  if (result == 0 && host.outside().OthersBegan()) GiveToKernel(host);
  return result;
}

}  // namespace

void StopBeingLocal(Descriptor& d) {
  const auto* const local = dynamic_cast<const LocalSocket*>(d.object.get());
  if (local == nullptr || local->connected() || local->listens()) return;
  d.object.reset();
  d.kind = Descriptor::Kind::kStream;
}

int BindLocally(VirtualHost& host, int fd, const struct sockaddr* address, socklen_t size) {
  Descriptor& d = *host.descriptors().Find(fd);
  const bool is_stream = IsStreamOfOwn(d);
  if ((!is_stream && !IsDatagramOfOwn(d)) || d.connected) return IsSocket(d) ? -EINVAL : -ENOTSOCK;
  int error = 0;
  std::string name(NameIn(address, size, error));
  if (error != 0) return error;
  if (d.kind == Descriptor::Kind::kObject && HasName(*d.object)) return -EINVAL;
  if (name.empty()) name = FreeName(host);
  if (name[0] == '\0' && (FindAt<LocalSocket>(host, name, nullptr) != nullptr ||
                          FindAt<LocalDatagrams>(host, name, nullptr) != nullptr)) {
    return -EADDRINUSE;
  }
  if (is_stream) {
    return BecomeLocal<LocalSocket>(host, d, SOCK_STREAM).name().Bind(SOCK_STREAM, name);
  }
  return ShowToStarted(host, BecomeLocal<LocalDatagrams>(host, d).name().Bind(SOCK_DGRAM, name));
}

int ConnectLocally(VirtualHost& host, int fd, const struct sockaddr* address, socklen_t size) {
  Descriptor& d = *host.descriptors().Find(fd);
  int error = 0;
  const std::string_view name = NameIn(address, size, error);
  if (error != 0) return error;
  if (IsDatagramOfOwn(d)) {
    const auto* const peer = FindPeer<LocalDatagrams>(host, name, error);
    if (peer == nullptr) return ConnectToStarted(host, d, SOCK_DGRAM, address, size, error);
    BecomeLocal<LocalDatagrams>(host, d).SetPeer(peer->inbox());
    return 0;
  }
  if (!IsStreamOfOwn(d)) return IsSocket(d) ? -EISCONN : -ENOTSOCK;
  const auto find = [&] { return FindPeer<LocalSocket>(host, name, error); };
  LocalSocket* listener = find();
  if (listener == nullptr) {
    return ConnectToStarted(host, d, SOCK_STREAM, address, size, error);
  }
  LocalSocket& mine = BecomeLocal<LocalSocket>(host, d, SOCK_STREAM);
  int result = mine.Connect(*listener);
  while (result == -EAGAIN && !d.nonblocking) {
    const auto ready = [&] {
      listener = find();
      return listener == nullptr || !listener->listens() || listener->CanConnect();
    };
    if (host.WaitUntil(kForever, ready, "connect", OnSignal::kRestart) == Woken::kInterrupted) {
      return -EINTR;
    }
    result = listener == nullptr ? -ECONNREFUSED : mine.Connect(*listener);
  }
  return result;
}

ssize_t SendTo(VirtualHost& host, int fd, std::string_view bytes, int flags,
               const struct sockaddr* address, socklen_t size) {
  Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  if (!IsDatagramOfOwn(*d) || d->connected) return -EISCONN;
  int error = 0;
  const std::string_view name = NameIn(address, size, error);
  if (error != 0) return error;
  const auto* const target = FindPeer<LocalDatagrams>(host, name, error);
  if (target == nullptr) return error;
  auto& mine = BecomeLocal<LocalDatagrams>(host, *d);
  const auto before = mine.peer();
  mine.SetPeer(target->inbox());
  const ssize_t result = WriteObject(host, *d, bytes, flags);
  mine.SetPeer(before);
  return result;
}

int ListenAt(VirtualHost& host, int fd, int backlog) {
  NeedWorld(host);
  Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  if (IsDatagramOfOwn(*d)) return -EOPNOTSUPP;
  auto* const local = dynamic_cast<LocalSocket*>(d->object.get());
  return local == nullptr ? -EINVAL : ShowToStarted(host, local->Listen(backlog));
}

int AcceptConnection(VirtualHost& host, int fd, struct sockaddr* address, socklen_t* size,
                     int flags) {
  Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (!IsSocket(*d)) return -ENOTSOCK;
  if ((flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0) return -EINVAL;
  if (IsDatagramOfOwn(*d)) return -EOPNOTSUPP;
  auto* const local = dynamic_cast<LocalSocket*>(d->object.get());
  if (local == nullptr || !local->listens()) return -EINVAL;
  const ClientThread& me = host.tasks().current();
  const auto ready = [&] { return local->Readiness(me) != 0; };
  if (!ready() && d->nonblocking) return -EAGAIN;
  ++d->references;  // keeps it alive during this call, even if another task closes it
  const Woken woken = host.WaitUntil(kForever, ready, "accept", OnSignal::kRestart);
  auto accepted = woken == Woken::kReady ? local->Accept() : nullptr;
  host.descriptors().Release(*d);
  if (accepted == nullptr) return -EINTR;
  host.Progress();
  const int made = OpenObject(host.descriptors(), std::move(accepted), flags);
  if (made >= 0 && address != nullptr) PeerName(host, made, address, size);
  return made;
}

}  // namespace cmapsim::host
