// Makes and names sockets, and sets their options. The answers are the kernel's (socket(7),
// unix(7)). For the connection to the service they are those observed beside a real corosync 3.1.7.
#include <sys/un.h>

#include <algorithm>
#include <cstring>
#include <memory>
#include <string>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_sockets.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr size_t kNameAt = offsetof(sockaddr_un, sun_path);
// The largest socket buffer that the kernel allows: net.core.wmem_max of the machine where
// behaviour was observed.
constexpr int kBufferMax = 4194304;

// The part of a unix address after the family, or nothing.
std::string_view NameIn(const sockaddr* address, socklen_t size) {
  if (address == nullptr || size <= kNameAt || size > sizeof(sockaddr_un)) return {};
  if (address->sa_family != AF_UNIX) return {};
  return {reinterpret_cast<const sockaddr_un*>(address)->sun_path, size - kNameAt};
}

// The name in an abstract address, without libqb's padding of NULs. Empty for any other address.
std::string_view AbstractName(const sockaddr* address, socklen_t size) {
  const std::string_view name = NameIn(address, size);
  return name.starts_with('\0') ? name.substr(1, name.find('\0', 1) - 1) : "";
}

// Whether a datagram socket of the client has this abstract name.
bool IsBound(VirtualHost& host, std::string_view name) {
  if (ServiceDatagrams* const* const held = host.service().FindClientSocketSlot(name))
    return *held != nullptr;
  return std::ranges::any_of(host.descriptors().all(), [name](const auto& file) {
    const auto* const other = file == nullptr ? nullptr : file->template As<ServiceDatagrams>();
    return other != nullptr && other->bound() == name;
  });
}

// Copies as many bytes of the answer as there is space for.
template <typename T>
int CopyOptionOut(const T& answer, void* value, socklen_t* size) {
  *size = static_cast<socklen_t>(std::min<size_t>(*size, sizeof answer));
  std::memcpy(value, &answer, *size);
  return 0;
}

}  // namespace

int OpenSocket(VirtualHost& host, int domain, int type, int protocol) {
  if (host.has_idle_machine() &&
      (domain != AF_UNIX || (type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) == SOCK_SEQPACKET))
    return OpenSilentSocket(host, domain, type);
  if (domain == AF_INET || domain == AF_INET6 || domain == AF_NETLINK)
    host.NeedWorld("a network socket");
  host.RequireExact(domain == AF_UNIX, "a socket of this domain");
  if (domain != AF_UNIX) return -EAFNOSUPPORT;
  if (protocol != 0 && protocol != AF_UNIX) return -EPROTONOSUPPORT;
  switch (type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) {
    case SOCK_STREAM:
      return host.descriptors().Open(std::make_unique<ServiceStream>(host.service()), type);
    case SOCK_DGRAM:
      return host.descriptors().Open(std::make_unique<ServiceDatagrams>(host.service()), type);
    default:
      host.NeedWorld("a socket of this type");
  }
}

int ConnectSocket(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                  socklen_t size) {
  const std::string_view name = AbstractName(address, size);
  if (socket.connected() && socket.As<ServiceDatagrams>() == nullptr) return -EISCONN;
  if (auto* const stream = socket.As<ServiceStream>()) {
    if (name == kServiceName) return stream->Connect();
    const std::optional<model::Service> other = model::ServiceNamed(name);
    if (other && host.service().serves_other_services()) return stream->Connect(other);
    // This run has no such service, so ask for a world. If the connection were refused,
    // the fuzzer would only ever test how the client gives up.
    if (!name.empty() && host.code() == ClientCode::kFuzzTarget &&
        (!host.has_idle_machine() || other))
      host.NeedWorld("a service other than CMAP, such as CPG or quorum");
  } else if (socket.As<ServiceDatagrams>() && socket.As<ServiceDatagrams>()->Connect(name)) {
    return 0;
  }
  if (!name.empty() && IsBound(host, name)) host.NeedWorld("a connection to its own socket");
  if (host.has_idle_machine()) return ConnectToNobody(host, socket, address, size);
  host.RequireExact(!name.empty(), "a connection to a socket in the file system");
  // A library that listens on a socket is run in a world instead, so no listener exists here.
  const std::string path(NameIn(address, size));
  if (path.empty()) return -EINVAL;
  return path[0] != '\0' && access(path.c_str(), F_OK) != 0 ? -errno : -ECONNREFUSED;
}

// A datagram socket may bind any abstract name without needing a world, because a library takes the
// name from the service's answer, which a fault may have corrupted.
int BindSocket(VirtualHost& host, ServiceSocket& socket, const sockaddr* address, socklen_t size) {
  const std::string_view name = AbstractName(address, size);
  auto* const datagrams = socket.As<ServiceDatagrams>();
  if (datagrams != nullptr && !datagrams->bound().empty()) return -EINVAL;
  if (datagrams == nullptr || name.empty())
    return host.has_idle_machine() ? BindSilently(host, socket, address, size)
                                   : host.NeedWorld("bind");
  if (IsBound(host, name)) return -EADDRINUSE;
  datagrams->Bind(name);
  return 0;
}

// libqb pads abstract names to the end of the address.
int GetName(ServiceSocket& socket, sockaddr* address, socklen_t* size) {
  const auto* const datagrams = socket.As<ServiceDatagrams>();
  if (datagrams == nullptr || datagrams->bound().empty()) return GetOwnName(socket, address, size);
  sockaddr_un name = {AF_UNIX, {}};
  datagrams->bound().copy(name.sun_path + 1, sizeof name.sun_path - 1);
  const socklen_t needed = sizeof name;
  std::memcpy(address, &name, std::min(std::exchange(*size, needed), needed));
  return 0;
}

int GetOption(VirtualHost& host, ServiceSocket& socket, int level, int option, void* value,
              socklen_t* size) {
  switch (level == SOL_SOCKET && static_cast<int>(*size) >= 0 ? option : -1) {
    case SO_SNDBUF:
      return CopyOptionOut(socket.options.send_buffer, value, size);
    case SO_RCVBUF:
      return CopyOptionOut(socket.options.receive_buffer, value, size);
    case SO_ERROR:
      return CopyOptionOut(socket.TakeError(), value, size);
    case SO_TYPE:
      return CopyOptionOut(socket.type, value, size);
    case SO_PEERCRED:
      return CopyOptionOut(socket.Peer(), value, size);
    default:
      break;
  }
  if (!host.has_idle_machine()) host.NeedWorld("getsockopt with this option");
  const auto is = [&](int name) { return level == SOL_SOCKET && option == name; };
  if (is(SO_RCVTIMEO) || is(SO_SNDTIMEO)) {
    const Nanos timeout_ns =
        is(SO_RCVTIMEO) ? socket.options.receive_timeout_ns : socket.options.send_timeout_ns;
    return CopyOptionOut(ToTimeval(std::max<Nanos>(timeout_ns, 0)), value, size);
  }
  return CopyOptionOut(is(SO_DOMAIN)       ? socket.domain
                       : is(SO_ACCEPTCONN) ? int{socket.listens}
                       : is(SO_PASSCRED)   ? int{socket.options.pass_credentials}
                                           : socket.other_options[{level, option}],
                       value, size);
}

int SetOption(VirtualHost& host, ServiceSocket& socket, int level, int option, const void* value,
              socklen_t size) {
  constexpr int kExactOptions[] = {SO_RCVTIMEO, SO_SNDTIMEO, SO_SNDBUF, SO_RCVBUF, SO_PASSCRED};
  host.RequireExact(level == SOL_SOCKET && std::ranges::count(kExactOptions, option) > 0,
                    "setsockopt with this option");
  if (level != SOL_SOCKET && socket.domain == AF_UNIX) return -EOPNOTSUPP;
  if (socket.domain != AF_UNIX && value != nullptr)
    std::memcpy(&socket.other_options[{level, option}], value, std::min<size_t>(size, sizeof(int)));
  if (level != SOL_SOCKET) return 0;
  const bool is_time = option == SO_RCVTIMEO || option == SO_SNDTIMEO;
  if (size < (is_time ? sizeof(timeval) : sizeof(int))) return -EINVAL;
  SocketOptions& options = socket.options;
  if (is_time) {
    timeval time = {};
    std::memcpy(&time, value, sizeof time);
    const Nanos timeout_ns = time.tv_sec * kSecond + time.tv_usec * kMicrosecond;
    (option == SO_RCVTIMEO ? options.receive_timeout_ns : options.send_timeout_ns) =
        timeout_ns == 0 ? -1 : timeout_ns;
  }
  int number = 0;
  std::memcpy(&number, value, sizeof number);
  constexpr int kLeastExactBuffer = 4096;  // Linux has a minimum below that
  host.RequireExact((option != SO_SNDBUF && option != SO_RCVBUF) || number >= kLeastExactBuffer,
                    "a very small socket buffer");
  // Double the size, as Linux does to have space for its own bookkeeping (socket(7)).
  if (option == SO_SNDBUF) options.send_buffer = 2 * std::min(number, kBufferMax);
  if (option == SO_RCVBUF) options.receive_buffer = 2 * std::min(number, kBufferMax);
  if (option == SO_PASSCRED) options.pass_credentials = number != 0;
  return 0;
}

int ShutDown(VirtualHost& host, ServiceSocket& socket, int how) {
  host.RequireExact(how == SHUT_RDWR, "shutdown of one direction");
  // libqb also shuts down a datagram socket whose peer is gone, and ignores the result.
  auto* const datagrams = socket.As<ServiceDatagrams>();
  host.RequireExact(socket.connected() || (datagrams != nullptr && !datagrams->bound().empty()),
                    "shutdown of a socket that is not connected");
  return socket.Shutdown(how);
}

}  // namespace host
}  // namespace cmapsim
