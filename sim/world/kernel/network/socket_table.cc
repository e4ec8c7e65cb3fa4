#include "sim/world/kernel/network/socket_table.h"

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/bytes.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/network/tcp.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint16_t kFirstPort = 32768;
constexpr uint16_t kLastPort = 60999;

uint64_t& InodeOf(const NetworkSocket& socket) {
  return TheNetwork().socket_files[static_cast<size_t>(IndexOf(socket))];
}

// Returns 1 + the index of the network socket with this inode, or -1 if there is none.
int SearchSocketByInode(const DescriptorFacts& facts) {
  if (!S_ISSOCK(facts.type)) return -1;
  const auto inodes = std::span(TheNetwork().socket_files).first(UsedSockets().size());
  const auto found = std::ranges::find(inodes, facts.inode);
  return found == inodes.end() ? -1 : static_cast<int>(found - inodes.begin()) + 1;
}

long NewLinuxSocket(int flags) { return Syscall(SYS_socket, AF_UNIX, SOCK_DGRAM | flags, 0); }

long BindToLinuxName(long fd, const NetworkSocket& socket) {
  const SocketName name = LinuxNameOf(socket);
  return Syscall(SYS_bind, fd, &name.address, name.size);
}

void CloseSocket(NetworkSocket& socket) {
  InodeOf(socket) = 0;
  socket.type == SOCK_STREAM ? CloseStream(socket) : FreeSocket(socket);
}

std::span<ClosedPort> ClosedPorts() {
  auto& closed = TheNetwork().closed;
  return std::span(closed).first(std::min<size_t>(TheNetwork().closings, closed.size()));
}

int& ListAtPort(int node, uint16_t port) {
  constexpr size_t kSpread = 131;
  auto& lists = TheNetwork().udp_ports;
  return lists[(static_cast<size_t>(node) * kSpread + port) % lists.size()];
}

NetworkSocket* SocketOfLink(int link) {
  return link == 0 ? nullptr : &TheNetwork().sockets[static_cast<size_t>(link - 1)];
}

void RemoveFromPort(const NetworkSocket& socket) {
  int* link = &ListAtPort(socket.node, socket.local.port);
  while (*link != 0 && SocketOfLink(*link) != &socket) link = &SocketOfLink(*link)->next_at_port;
  if (*link != 0) *link = socket.next_at_port;
}

bool MayShare(const NetworkSocket& socket, bool shares_address, bool shares_port, bool listens) {
  return (shares_port && IsOn<SOL_SOCKET, SO_REUSEPORT>(socket)) ||
         (shares_address && IsOn<SOL_SOCKET, SO_REUSEADDR>(socket) && !listens);
}

bool IsPortFree(const NetworkSocket& socket) {
  for (NetworkSocket& other : UsedSockets()) {
    const bool meets = other.id != 0 && other.local.port == socket.local.port &&
                       &other != &socket && other.bound && other.node == socket.node &&
                       other.type == socket.type && other.family != AF_NETLINK &&
                       (Accepts(socket, other.local.ip) || Accepts(other, socket.local.ip));
    if (meets &&
        !MayShare(socket, IsOn<SOL_SOCKET, SO_REUSEADDR>(other),
                  IsOn<SOL_SOCKET, SO_REUSEPORT>(other), other.tcp.state == TcpState::kListens) &&
        !(CloseIfUnused(other) && other.id == 0)) {
      return false;
    }
  }
  return socket.type != SOCK_STREAM ||
         std::ranges::none_of(ClosedPorts(), [&](const ClosedPort& closed) {
           return closed.place.port == socket.local.port && closed.until > TheClock().now &&
                  closed.node == socket.node && Accepts(socket, closed.place.ip) &&
                  !MayShare(socket, closed.shares_address, closed.shares_port, false);
         });
}

bool ClaimPortIfFree(NetworkSocket& socket) {
  if (!IsPortFree(socket)) return false;
  if (socket.protocol == IPPROTO_UDP) {
    socket.next_at_port =
        std::exchange(ListAtPort(socket.node, socket.local.port), IndexOf(socket) + 1);
  }
  return true;
}

}  // namespace

std::span<NetworkSocket> UsedSockets() {
  return std::span(TheNetwork().sockets).first(static_cast<size_t>(TheNetwork().socket_top));
}

int IndexOf(const NetworkSocket& socket) {
  return static_cast<int>(&socket - TheNetwork().sockets.data());
}

NetworkSocket* NewSocket(int node) {
  const auto used = UsedSockets();
  const auto index = std::ranges::find(used, 0U, &NetworkSocket::id) - used.begin();
  if (index == kMostNetworkSockets) return nullptr;
  TheNetwork().socket_top = std::max(TheNetwork().socket_top, static_cast<int>(index) + 1);
  NetworkSocket& socket = TheNetwork().sockets[static_cast<size_t>(index)];
  socket = {};
  socket.id = ++TheNetwork().last_id;
  socket.node = node;
  std::ranges::transform(kKeptOptions, socket.options.begin(), &KeptOption::usual);
  return &socket;
}

void FreeSocket(NetworkSocket& socket) {
  for (ByteQueue* const queue : {&socket.unread, &socket.errors, &socket.unsent}) Clear(*queue);
  RemoveFromPort(socket);
  InodeOf(socket) = 0;
  socket.id = 0;
  socket.tcp = {};
}

long OpenDescriptor(NetworkSocket& socket, int flags) {
  const long fd = NewLinuxSocket(flags);
  if (fd < 0) return fd;
  if (const long error = BindToLinuxName(fd, socket); error != 0) {
    Syscall(SYS_close, fd);
    return error;
  }
  InodeOf(socket) = FactsOf(static_cast<int>(fd)).inode;
  return fd;
}

bool HasDescriptor(const NetworkSocket& socket) { return InodeOf(socket) != 0; }

NetworkSocket* FindSocket(int fd) {
  if (TheNetwork().socket_top == 0) return nullptr;
  KnownDescriptor* const known = Known(fd);
  if (known == nullptr) return SocketOfLink(std::max(SearchSocketByInode(FactsOf(fd)), 0));
  if (known->socket == 0) known->socket = SearchSocketByInode(known->facts);
  NetworkSocket* const socket = SocketOfLink(std::max(known->socket, 0));
  // The cached index is stale if the node has lost its power since, which frees its sockets.
  return socket != nullptr && InodeOf(*socket) == known->facts.inode ? socket : nullptr;
}

// An abstract name made of "cmapsim-AbCdEf" and the id, which no program of a world can have.
SocketName LinuxNameOf(const NetworkSocket& socket) {
  SocketName name = {};
  auto& address = reinterpret_cast<sockaddr_un&>(name.address);
  address.sun_family = AF_UNIX;
  const std::string_view world = std::string_view(TheConfig().directory.c_str()).substr(1);
  world.copy(address.sun_path + 1, world.size());
  std::memcpy(address.sun_path + 1 + world.size(), &socket.id, sizeof socket.id);
  name.size =
      static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + world.size() + sizeof socket.id);
  return name;
}

bool CloseIfUnused(NetworkSocket& socket) {
  if (!HasDescriptor(socket)) return false;
  const long fd = NewLinuxSocket(SOCK_CLOEXEC);
  if (fd < 0) return false;
  const bool unused = BindToLinuxName(fd, socket) == 0;
  Syscall(SYS_close, fd);
  if (unused) CloseSocket(socket);
  return unused;
}

bool CloseUnusedOf(int node) {
  long fd = -1;  // reused until a bind succeeds, because a socket binds only once
  for (NetworkSocket& socket : UsedSockets()) {
    if (!HasDescriptor(socket) || socket.node != node) continue;
    if (fd < 0) fd = NewLinuxSocket(SOCK_CLOEXEC);
    if (fd < 0) return false;
    if (BindToLinuxName(fd, socket) != 0) continue;
    Syscall(SYS_close, fd);
    fd = -1;
    CloseSocket(socket);
  }
  if (fd >= 0) Syscall(SYS_close, fd);
  return true;
}

void FreeSocketsOfNode(int node) {
  for (NetworkSocket& socket : UsedSockets()) {
    if (socket.id != 0 && socket.node == node) FreeSocket(socket);
  }
  for (ClosedPort& closed : ClosedPorts()) {
    if (closed.node == node) closed.until = 0;
  }
}

bool Accepts(const NetworkSocket& socket, const Ip& ip) {
  if (socket.local.ip == ip) return true;
  if (socket.local.ip == kAnyIpv4) return IsIpv4(ip);
  return socket.local.ip == kAnyIpv6 && !(IsIpv4(ip) && IsOn<IPPROTO_IPV6, IPV6_V6ONLY>(socket));
}

Ip AnyAddressOf(const NetworkSocket& socket) {
  return socket.family == AF_INET ? kAnyIpv4 : kAnyIpv6;
}

long BindTo(NetworkSocket& socket, const SocketAddress& place) {
  const SocketAddress before = socket.local;
  socket.local = place;
  socket.bound = true;
  if (place.port != 0 && ClaimPortIfFree(socket)) return 0;
  for (int i = kFirstPort; place.port == 0 && i <= kLastPort; ++i) {
    const bool more = TheNetwork().last_port >= kFirstPort && TheNetwork().last_port < kLastPort;
    TheNetwork().last_port = more ? static_cast<uint16_t>(TheNetwork().last_port + 1) : kFirstPort;
    socket.local.port = TheNetwork().last_port;
    if (ClaimPortIfFree(socket)) return 0;
  }
  socket.local = before;
  socket.bound = false;
  return -EADDRINUSE;
}

long BindIfUnbound(NetworkSocket& socket) {
  return socket.bound ? 0 : BindTo(socket, {socket.local.ip, 0});
}

NetworkSocket* FirstAtPort(int node, uint16_t port) { return SocketOfLink(ListAtPort(node, port)); }

NetworkSocket* NextAtPort(const NetworkSocket& socket) { return SocketOfLink(socket.next_at_port); }

void Unbind(NetworkSocket& socket) {
  if (!socket.chose_address) socket.local.ip = AnyAddressOf(socket);
  if (socket.chose_port) return;
  RemoveFromPort(socket);
  socket.local.port = 0;
  socket.bound = false;
}

void PutPortInTimeWait(const NetworkSocket& socket) {
  constexpr Nanos kTimeWait = 60 * kSecond;
  TheNetwork().closed[TheNetwork().closings++ % TheNetwork().closed.size()] = {
      TheClock().now + kTimeWait, socket.node, socket.local, IsOn<SOL_SOCKET, SO_REUSEADDR>(socket),
      IsOn<SOL_SOCKET, SO_REUSEPORT>(socket)};
}

void ReopenPort(int node, const SocketAddress& place) {
  ClosedPort* last = nullptr;
  for (ClosedPort& closed : ClosedPorts()) {
    if (closed.node != node || closed.place.port != place.port || closed.place.ip != place.ip)
      continue;
    if (last == nullptr || closed.until > last->until) last = &closed;
  }
  if (last != nullptr) last->until = 0;
}

}  // namespace kernel
}  // namespace cmapsim
