#include "sim/program/sockets/own_sockets.h"

#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <iterator>
#include <memory>
#include <string>
#include <utility>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/socket_calls.h"
#include "sim/host/service/client_ends.h"
#include "sim/program/files/own_files.h"
#include "sim/program/files/pair_files.h"
#include "sim/program/outside/idle_processes.h"
#include "sim/program/outside/told.h"
#include "sim/program/sockets/local_socket.h"

namespace cmapsim::inline program {
namespace {

// A LocalSocket or LocalDatagrams.
template <typename Socket>
Socket* FindAt(VirtualHost& host, std::string_view name, const struct stat* status) {
  Socket* found = nullptr;
  host.descriptors().ForEach([&](int, const Descriptor& d) {
    auto* const local = d.As<Socket>();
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

// Turns an unused socket into one of this class, unless it is one. Its options stay.
template <typename Socket, typename... Arguments>
Socket& Become(VirtualHost& host, Descriptor& d, Arguments&&... arguments) {
  if (d.As<Socket>() == nullptr) {
    d.object->OnClose();
    d.object = std::make_unique<Socket>(arguments...);
    d.object->Attach(host.descriptors(), d);
  }
  return *d.As<Socket>();
}

// These leave out the ends of pairs, and sockets that are connected to the service.
bool IsStreamOfOwn(const Descriptor& d) {
  const ServiceStream* const unused = d.As<ServiceStream>();
  return unused != nullptr ? !unused->connected() : d.As<LocalSocket>() != nullptr;
}
bool IsDatagramOfOwn(const Descriptor& d) {
  const ServiceDatagrams* const unused = d.As<ServiceDatagrams>();
  return unused != nullptr ? !unused->connected() : d.As<LocalDatagrams>() != nullptr;
}

// corosync's other services are not simulated. Reports it if a program needs one of them.
int RefuseService(std::string_view name, int error) {
  constexpr std::string_view kOthers[] = {"cfg", "cpg", "pload", "quorum", "votequorum"};
  const bool other = std::find(std::begin(kOthers), std::end(kOthers), name) != std::end(kOthers);
  if (other && error == -ECONNREFUSED) TellCall("connect " + std::string(name));
  return error;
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
  if (!host.program()->outside().OthersBegan()) return otherwise;
  const int real = Real().socket(AF_UNIX, type | SOCK_CLOEXEC, 0);
  if (real < 0) return otherwise;
  struct ucred peer = {};
  socklen_t peer_size = sizeof peer;
  const bool found = Real().connect(real, address, size) == 0 &&
                     Real().getsockopt(real, SOL_SOCKET, SO_PEERCRED, &peer, &peer_size) == 0 &&
                     (type == SOCK_DGRAM || peer.pid == Real().getpid() || StartedHere(peer.pid));
  if (found) {
    ReplaceByReal(host.descriptors(), d, real);
  } else {
    Real().close(real);
  }
  return found ? 0 : otherwise;
}

// Makes the socket real, because real processes may use its name from now on.
int ShowToStarted(VirtualHost& host, int result) {
  Program& program = *host.program();
  if (result == 0 && program.outside().OthersBegan()) program.files().GiveToKernel();
  return result;
}

}  // namespace

int OwnSockets::OpenPair(int domain, int type, int protocol, int* fds) {
  const int kind = type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
  if (domain != AF_UNIX)
    return domain == AF_INET || domain == AF_INET6 ? -EOPNOTSUPP : -EAFNOSUPPORT;
  if (protocol != 0 && protocol != AF_UNIX) return -EPROTONOSUPPORT;
  if (kind != SOCK_STREAM && kind != SOCK_DGRAM && kind != SOCK_SEQPACKET) {
    return kind < 0 || kind > SOCK_PACKET ? -EINVAL : -ESOCKTNOSUPPORT;
  }
  return program::OpenPair(host_.descriptors(), MakeSocketPair(kind), type, fds);
}

int OwnSockets::OpenPackets(int flags) {
  return host_.descriptors().Open(std::make_unique<LocalSocket>(SOCK_SEQPACKET), flags);
}

int OwnSockets::Bind(Descriptor& d, const struct sockaddr* address, socklen_t size) {
  const bool is_stream = IsStreamOfOwn(d);
  if (!is_stream && !IsDatagramOfOwn(d)) return -EINVAL;
  int error = 0;
  std::string name(NameIn(address, size, error));
  if (error != 0) return error;
  if (!d.socket()->Name().empty()) return -EINVAL;
  if (name.empty()) name = FreeName(host_);
  if (name[0] == '\0' && (FindAt<LocalSocket>(host_, name, nullptr) != nullptr ||
                          FindAt<LocalDatagrams>(host_, name, nullptr) != nullptr)) {
    return -EADDRINUSE;
  }
  if (is_stream) {
    return Become<LocalSocket>(host_, d, SOCK_STREAM).name().Bind(SOCK_STREAM, name);
  }
  return ShowToStarted(host_, Become<LocalDatagrams>(host_, d).name().Bind(SOCK_DGRAM, name));
}

int OwnSockets::Connect(Descriptor& d, const struct sockaddr* address, socklen_t size) {
  int error = 0;
  const std::string_view name = NameIn(address, size, error);
  if (error != 0) return error;
  if (IsDatagramOfOwn(d)) {
    const auto* const peer = FindPeer<LocalDatagrams>(host_, name, error);
    if (peer == nullptr) return ConnectToStarted(host_, d, SOCK_DGRAM, address, size, error);
    Become<LocalDatagrams>(host_, d).SetPeer(peer->inbox());
    return 0;
  }
  if (!IsStreamOfOwn(d)) return -EISCONN;
  const std::string_view service = AbstractName(address, size);
  if (service == kServiceName && !d.socket()->Listens() && !d.socket()->PeerName()) {
    return Become<ServiceStream>(host_, d, host_.service()).Connect();
  }
  const auto find = [&] { return FindPeer<LocalSocket>(host_, name, error); };
  LocalSocket* listener = find();
  if (listener == nullptr) {
    return RefuseService(service, ConnectToStarted(host_, d, SOCK_STREAM, address, size, error));
  }
  LocalSocket& mine = Become<LocalSocket>(host_, d, SOCK_STREAM);
  int result = mine.Connect(*listener);
  while (result == -EAGAIN && !d.nonblocking) {
    const auto ready = [&] {
      listener = find();
      return listener == nullptr || !listener->Listens() || listener->CanConnect();
    };
    if (host_.waits().Until(kForever, ready, "connect", OnSignal::kRestart) ==
        Woken::kInterrupted) {
      return -EINTR;
    }
    result = listener == nullptr ? -ECONNREFUSED : mine.Connect(*listener);
  }
  return result;
}

ssize_t OwnSockets::SendTo(Descriptor& d, std::string_view bytes, int flags,
                           const struct sockaddr* address, socklen_t size) {
  if (!IsDatagramOfOwn(d)) return -EISCONN;
  int error = 0;
  const std::string_view name = NameIn(address, size, error);
  if (error != 0) return error;
  const auto* const target = FindPeer<LocalDatagrams>(host_, name, error);
  if (target == nullptr) return error;
  auto& mine = Become<LocalDatagrams>(host_, d);
  const auto before = mine.peer();
  mine.SetPeer(target->inbox());
  const ssize_t result = WriteObject(host_, d, bytes, flags);
  mine.SetPeer(before);
  return result;
}

int OwnSockets::Listen(Descriptor& d, int backlog) {
  if (d.socket()->type() == SOCK_DGRAM) return -EOPNOTSUPP;
  auto* const local = d.As<LocalSocket>();
  return local == nullptr ? -EINVAL : ShowToStarted(host_, local->Listen(backlog));
}

int OwnSockets::Accept(Descriptor& d, int flags) {
  if ((flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0) return -EINVAL;
  if (d.socket()->type() == SOCK_DGRAM) return -EOPNOTSUPP;
  auto* const local = d.As<LocalSocket>();
  if (local == nullptr || !local->Listens()) return -EINVAL;
  const ClientThread& me = host_.tasks().current();
  const auto ready = [&] { return local->Readiness(me) != 0; };
  if (!ready() && d.nonblocking) return -EAGAIN;
  ++d.references;  // keeps it alive during this call, even if another task closes it
  const Woken woken = host_.waits().Until(kForever, ready, "accept", OnSignal::kRestart);
  auto accepted = woken == Woken::kReady ? local->Accept() : nullptr;
  host_.descriptors().Release(d);
  if (accepted == nullptr) return -EINTR;
  host_.time().Progress();
  return host_.descriptors().Open(std::move(accepted), flags);
}

}  // namespace cmapsim::program
