#include "sim/kernel/network.h"

#include <fcntl.h>
#include <net/if.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/utsname.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <span>
#include <string_view>

#include "sim/kernel/clock.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/shortage.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr size_t kNamePlace = offsetof(sockaddr_un, sun_path) + 1;
constexpr uint16_t kFirstPort = 32768;
constexpr uint16_t kLastPort = 60999;
// As Linux's default for its smallest datagrams.
constexpr int kMostWaiting = 256;

// Those that were ever used, and are open if they have a file.
std::span<NetworkSocket> Sockets() {
  return std::span(TheNetwork().sockets).first(static_cast<size_t>(TheNetwork().socket_top));
}

uint64_t& FileOf(const NetworkSocket& socket) {
  return TheNetwork().socket_files[static_cast<size_t>(&socket - TheNetwork().sockets.data())];
}

std::span<Datagram> Datagrams() {
  return std::span(TheNetwork().datagrams).first(static_cast<size_t>(TheNetwork().datagram_top));
}

bool SameFamily(const Ip& ip, const NetworkSocket& socket) {
  return IsIpv4(ip) == (socket.family == AF_INET);
}

bool Accepts(const NetworkSocket& socket, const Ip& ip) {
  if (socket.local.ip == ip) return true;
  if (!IsAny(socket.local.ip)) return false;
  return SameFamily(ip, socket) || (socket.family == AF_INET6 && socket.local.ip == kAnyIpv6 &&
                                    IsIpv4(ip) && !socket.only_ipv6);
}

bool Overlap(const NetworkSocket& one, const NetworkSocket& other) {
  return Accepts(one, other.local.ip) || Accepts(other, one.local.ip);
}

bool MayShare(const NetworkSocket& one, const NetworkSocket& other) {
  if (one.shares_port && other.shares_port) return true;
  return one.shares_address && other.shares_address &&
         (one.type == SOCK_DGRAM || (!one.listens && !other.listens));
}

bool IsFree(const NetworkSocket& socket) {
  for (NetworkSocket& other : Sockets()) {
    const bool meets = FileOf(other) != 0 && other.id != 0 && &other != &socket && other.bound &&
                       other.node == socket.node && other.type == socket.type &&
                       other.local.port == socket.local.port && other.family != AF_NETLINK;
    if (!meets || !Overlap(socket, other) || MayShare(socket, other)) continue;
    if (!ForgetIfClosed(other)) return false;
  }
  return true;
}

uint64_t FileOfSocket(int fd) {
  struct stat status = {};
  return Syscall(SYS_fstat, fd, &status) == 0 && S_ISSOCK(status.st_mode) ? status.st_ino : 0;
}

// Frees all entries whose socket is gone: /proc/net/unix names the others by their inodes.
void ForgetClosedSockets() {
  const long fd = Syscall(SYS_open, "/proc/net/unix", O_RDONLY | O_CLOEXEC);
  if (fd < 0) return;
  static std::array<bool, kMostNetworkSockets> lives;
  lives = {};
  std::array<char, 4096> part;
  uint64_t number = 0;
  int column = 0;
  constexpr int kInode = 6;
  for (long size = 0; (size = Syscall(SYS_read, fd, part.data(), part.size())) > 0;) {
    for (long i = 0; i < size; ++i) {
      const char c = part[static_cast<size_t>(i)];
      if (column == kInode && c >= '0' && c <= '9') {
        number = number * 10 + static_cast<uint64_t>(c - '0');
      } else if (c == ' ' || c == '\n') {
        if (number != 0) {
          const auto* const found =
              std::find(TheNetwork().socket_files.begin(), TheNetwork().socket_files.end(), number);
          if (found != TheNetwork().socket_files.end()) {
            lives[static_cast<size_t>(found - TheNetwork().socket_files.begin())] = true;
          }
        }
        const bool was_blank = i > 0 && part[static_cast<size_t>(i - 1)] == ' ';
        column = c == '\n' ? 0 : column + (was_blank ? 0 : 1);
        number = 0;
      }
    }
  }
  Syscall(SYS_close, fd);
  for (size_t i = 0; i < lives.size(); ++i) {
    if (!lives[i]) TheNetwork().socket_files[i] = 0;
  }
}

enum class Taken : uint8_t { kYes, kNoRoom, kGone };

// Each datagram comes from a socket of its own, so that one receiver's queue never stops another's.
Taken HandOver(const NetworkSocket& to, const DatagramHead& head, const iovec* parts,
               size_t count) {
  constexpr size_t kMostParts = 1024;
  static std::array<iovec, kMostParts + 1> all;
  all[0] = {const_cast<DatagramHead*>(&head), sizeof head};
  count = std::min(count, kMostParts);
  std::copy_n(parts, count, all.begin() + 1);
  SocketName name = LinuxNameOf(to.id);
  msghdr message = {};
  message.msg_name = &name.address;
  message.msg_namelen = name.size;
  message.msg_iov = all.data();
  message.msg_iovlen = count + 1;
  const long fd = Syscall(SYS_socket, AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  const long sent = Syscall(SYS_sendmsg, fd, &message, MSG_NOSIGNAL);
  Syscall(SYS_close, fd);
  if (sent >= 0) WakeOn(to.node, kData);
  if (sent == -EAGAIN) return Taken::kNoRoom;
  return sent == -ECONNREFUSED ? Taken::kGone : Taken::kYes;
}

bool HearsFrom(const NetworkSocket& socket, const Place& from) {
  return !socket.connected || (socket.peer.ip == from.ip && socket.peer.port == from.port);
}

// The socket that gets a datagram: one that is connected to its sender, or else one with just this
// address, comes before others.
NetworkSocket* FindReceiver(int node, const DatagramHead& head) {
  NetworkSocket* best = nullptr;
  int best_score = -1;
  for (NetworkSocket& socket : Sockets()) {
    if (FileOf(socket) == 0 || socket.node != node || !socket.bound || socket.type != SOCK_DGRAM ||
        socket.family == AF_NETLINK || socket.local.port != head.to.port ||
        !Accepts(socket, head.to.ip) || !HearsFrom(socket, head.from)) {
      continue;
    }
    const int score = (socket.connected ? 2 : 0) + (IsAny(socket.local.ip) ? 0 : 1);
    if (score <= best_score) continue;
    best = &socket;
    best_score = score;
  }
  return best;
}

bool IsFor(const Datagram& datagram, int node, const Place& to) {
  return datagram.used && datagram.node == node && datagram.head.to.port == to.port &&
         datagram.head.to.ip == to.ip;
}

// For room in the receiver's queue.
int WaitingFor(int node, const Place& to) {
  return static_cast<int>(std::ranges::count_if(Datagrams(), [&](const Datagram& datagram) {
    return datagram.blocked && IsFor(datagram, node, to);
  }));
}

char* BytesOf(const Datagram& datagram) {
  return TheNetwork()
      .datagram_bytes[static_cast<size_t>(&datagram - TheNetwork().datagrams.data())]
      .data();
}

size_t SizeOf(const iovec* parts, size_t count) {
  size_t size = 0;
  for (size_t i = 0; i < count; ++i) size += parts[i].iov_len;
  return size;
}

void Gather(const iovec* parts, size_t count, char* to) {
  for (size_t i = 0; i < count; to += parts[i++].iov_len) {
    std::memcpy(to, parts[i].iov_base, parts[i].iov_len);
  }
}

void Keep(int node, const DatagramHead& head, const iovec* parts, size_t count, Nanos due,
          bool blocked) {
  const auto free = std::find_if(TheNetwork().datagrams.begin(), TheNetwork().datagrams.end(),
                                 [](const Datagram& datagram) { return !datagram.used; });
  if (free == TheNetwork().datagrams.end()) return;  // lost, as on a network that is full
  *free = {
      true, blocked, node, static_cast<uint32_t>(SizeOf(parts, count)), due, ++TheNetwork().order,
      head};
  Gather(parts, count, BytesOf(*free));
  TheNetwork().datagram_top = std::max(TheNetwork().datagram_top,
                                       static_cast<int>(free - TheNetwork().datagrams.begin()) + 1);
}

// `to` has this address.
Link& LinkOf(int from, int to, const Ip& ip) {
  const auto& ips = MachineAt(to).ips;
  const auto address = static_cast<size_t>(std::find(ips.begin(), ips.end(), ip) - ips.begin());
  return TheNetwork().links[static_cast<size_t>(from)][static_cast<size_t>(to)][address];
}

void SendToNode(int from, int to, const DatagramHead& head, const iovec* parts, size_t count) {
  constexpr uint32_t kMillion = 1'000'000;
  constexpr Nanos kLongestQueue = 200 * kMillisecond;  // of a link with a rate
  Link& link = LinkOf(from, to, head.to.ip);
  const size_t packet = SizeOf(parts, count) + (IsIpv4(head.to.ip) ? 28 : 48);
  if (IsCut(from, head.to.ip) || (link.mtu != 0 && packet > link.mtu)) return;
  if (link.loss > 0 && DrawFrom(TheNetwork().random) % kMillion < link.loss) return;
  Nanos sent = TheClock().now;
  if (link.rate != 0) {
    if (link.busy_until > TheClock().now + kLongestQueue) return;
    sent = std::max(sent, link.busy_until) + static_cast<Nanos>(packet) * 8 * kSecond / link.rate;
    link.busy_until = sent;
  }
  const auto more = static_cast<uint64_t>(link.jitter) + 1;
  const auto delay =
      link.latency + static_cast<Nanos>(link.jitter > 0 ? DrawFrom(TheNetwork().random) % more : 0);
  ++TheNetwork().carried;
  Keep(to, head, parts, count, sent + delay, false);
}

// Returns whether the datagram is done with.
bool Bring(const Datagram& datagram) {
  for (;;) {
    NetworkSocket* const socket = FindReceiver(datagram.node, datagram.head);
    if (socket == nullptr) return true;
    const iovec part = {BytesOf(datagram), datagram.size};
    const Taken taken = HandOver(*socket, datagram.head, &part, 1);
    if (taken != Taken::kGone) return taken == Taken::kYes;
    if (!ForgetIfClosed(*socket)) return true;
  }
}

// The receiver of this datagram has no room: all that are due for it wait. Too many are lost.
void Block(const Datagram& first) {
  int waiting = WaitingFor(first.node, first.head.to);
  const Datagram like = first;
  for (Datagram& datagram : Datagrams()) {
    if (datagram.blocked || datagram.due > TheClock().now) continue;
    if (!IsFor(datagram, like.node, like.head.to)) continue;
    datagram.blocked = true;
    datagram.used = ++waiting <= kMostWaiting;
  }
}

}  // namespace

Ip Ipv4(uint8_t a, uint8_t b, uint8_t c, uint8_t d) {
  return {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, a, b, c, d};
}

bool IsIpv4(const Ip& ip) { return std::equal(kAnyIpv4.begin(), kAnyIpv4.end() - 4, ip.begin()); }

bool IsAny(const Ip& ip) { return ip == kAnyIpv4 || ip == kAnyIpv6; }

bool IsLoopback(const Ip& ip) {
  constexpr uint8_t kNet = 127;
  return ip == kLoopbackIpv6 || (IsIpv4(ip) && ip[12] == kNet);
}

int NodeOf(const Ip& ip, int node) {
  if (IsLoopback(ip)) return node;
  for (int i = 0; i < TheNodes().count; ++i) {
    const Machine& known = MachineAt(i);
    const auto* const end = known.ips.begin() + known.addresses;
    if (std::find(known.ips.begin(), end, ip) != end) return i;
  }
  return -1;
}

Ip SourceFor(const Ip& to, int node) {
  if (IsLoopback(to)) return IsIpv4(to) ? Ipv4(127, 0, 0, 1) : to;
  if (NodeOf(to, node) == node) return to;
  const Machine& own = MachineAt(node);
  for (int i = 0; i < own.addresses; ++i) {
    if (IsIpv4(own.ips[static_cast<size_t>(i)]) == IsIpv4(to))
      return own.ips[static_cast<size_t>(i)];
  }
  return IsIpv4(to) ? kAnyIpv4 : kAnyIpv6;
}

std::string_view NameOfInterface(int interface) {
  if (interface == kLoopback) return "lo";
  return interface == kOwnInterface ? "eth0" : "";
}

int MtuOf(int interface) { return interface == kLoopback ? kLoopbackMtu : kMtu; }

int FlagsOf(int interface) {
  constexpr int kLowerUp = 0x10000;
  return IFF_UP | IFF_RUNNING | kLowerUp |
         (interface == kLoopback ? IFF_LOOPBACK : IFF_BROADCAST | IFF_MULTICAST);
}

Ip BroadcastOf(const InterfaceAddress& address) {
  Ip ip = address.ip;
  for (size_t i = 12 + static_cast<size_t>(address.prefix) / 8; i < ip.size(); ++i) ip[i] = 0xff;
  return ip;
}

void CopyHardwareAddress(int node, int interface, char* to) {
  // 02: nobody's.
  const std::array<char, 6> own = {2, 0, 0, 0, 0, static_cast<char>(node + 1)};
  std::memset(to, 0, own.size());
  if (interface != kLoopback) std::copy(own.begin(), own.end(), to);
}

void MakeFirstNode() {
  if (TheNodes().count != 0) return;
  Machine& node = TheNodes().all[0];
  utsname machine = {};
  Syscall(SYS_uname, &machine);
  std::string_view(machine.nodename).copy(node.name.data(), node.name.size() - 1);
  node.ips[0] = Ipv4(10, 0, 0, 1);
  node.ips[1] = {0xfd, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
  node.addresses = 2;
  TheNodes().count = 1;
}

uint32_t NewSocketId() { return ++TheNetwork().last_id; }

NetworkSocket* RememberNetworkSocket(int fd, uint32_t id) {
  auto& files = TheNetwork().socket_files;
  auto* free = std::find(files.begin(), files.end(), 0);
  if (free == files.end()) {
    ForgetClosedSockets();
    free = std::find(files.begin(), files.end(), 0);
    if (free == files.end()) return nullptr;
  }
  const auto index = static_cast<size_t>(free - files.begin());
  *free = FileOfSocket(fd);
  NetworkSocket& socket = TheNetwork().sockets[index];
  std::memset(&socket, 0, sizeof socket);
  socket.id = id;
  socket.node = Me().node;
  TheNetwork().socket_top = std::max(TheNetwork().socket_top, static_cast<int>(index) + 1);
  return &socket;
}

NetworkSocket* FindSocket(int fd) {
  if (TheNetwork().socket_top == 0) return nullptr;
  const uint64_t file = FileOfSocket(fd);
  if (file == 0) return nullptr;
  auto* const end = TheNetwork().socket_files.begin() + TheNetwork().socket_top;
  auto* const found = std::find(TheNetwork().socket_files.begin(), end, file);
  return found == end
             ? nullptr
             : &TheNetwork()
                    .sockets[static_cast<size_t>(found - TheNetwork().socket_files.begin())];
}

NetworkSocket* FindSocketById(uint32_t id) {
  for (NetworkSocket& socket : Sockets()) {
    if (id != 0 && socket.id == id && FileOf(socket) != 0) return &socket;
  }
  return nullptr;
}

// "cmapsim-AbCdEf", and the id: no program of a world can have such a name.
SocketName LinuxNameOf(uint32_t id) {
  SocketName name = {};
  auto& address = reinterpret_cast<sockaddr_un&>(name.address);
  address.sun_family = AF_UNIX;
  const std::string_view world = std::string_view(TheConfig().directory.c_str()).substr(1);
  world.copy(address.sun_path + 1, world.size());
  std::memcpy(address.sun_path + 1 + world.size(), &id, sizeof id);
  name.size = static_cast<socklen_t>(kNamePlace + world.size() + sizeof id);
  return name;
}

uint32_t IdOf(const SocketName& name) {
  uint32_t id = 0;
  if (name.size <= kNamePlace + sizeof id) return 0;
  const auto& address = reinterpret_cast<const sockaddr_un&>(name.address);
  std::memcpy(&id, address.sun_path + 1 + name.size - kNamePlace - sizeof id, sizeof id);
  const SocketName own = LinuxNameOf(id);
  const bool same =
      own.size == name.size && std::memcmp(&own.address, &name.address, name.size) == 0;
  return same ? id : 0;
}

bool ForgetIfClosed(NetworkSocket& socket) {
  if (socket.id == 0) return false;
  const SocketName name = LinuxNameOf(socket.id);
  const int type = socket.type == SOCK_STREAM ? SOCK_STREAM : SOCK_DGRAM;
  const long fd = Syscall(SYS_socket, AF_UNIX, type | SOCK_CLOEXEC, 0);
  const bool closed = fd >= 0 && Syscall(SYS_bind, fd, &name.address, name.size) == 0;
  if (fd >= 0) Syscall(SYS_close, fd);
  if (closed) FileOf(socket) = 0;
  return closed;
}

long BindTo(NetworkSocket& socket, const Place& place) {
  const bool down = MachineAt(socket.node).down && !IsLoopback(place.ip);
  if (!IsAny(place.ip) && (down || NodeOf(place.ip, socket.node) != socket.node)) {
    return -EADDRNOTAVAIL;
  }
  const Place before = socket.local;
  socket.local = place;
  socket.bound = true;
  if (place.port != 0 && IsFree(socket)) return 0;
  for (int i = kFirstPort; place.port == 0 && i <= kLastPort; ++i) {
    const bool more = TheNetwork().last_port >= kFirstPort && TheNetwork().last_port < kLastPort;
    TheNetwork().last_port = more ? static_cast<uint16_t>(TheNetwork().last_port + 1) : kFirstPort;
    socket.local.port = TheNetwork().last_port;
    if (IsFree(socket)) return 0;
  }
  socket.local = before;
  socket.bound = false;
  return -EADDRINUSE;
}

NetworkSocket* FindListener(const Place& to, int node) {
  NetworkSocket* with_any = nullptr;
  for (NetworkSocket& socket : Sockets()) {
    if (FileOf(socket) == 0 || !socket.listens || socket.node != node ||
        socket.local.port != to.port || !Accepts(socket, to.ip)) {
      continue;
    }
    if (!IsAny(socket.local.ip)) return &socket;
    if (with_any == nullptr) with_any = &socket;
  }
  return with_any;
}

long Transmit(int node, const DatagramHead& head, const iovec* parts, size_t count) {
  const int to = NodeOf(head.to.ip, node);
  if (to != node) {
    SendToNode(node, to, head, parts, count);
    return 0;
  }
  if (const int waiting = WaitingFor(node, head.to); waiting > 0) {
    if (waiting < kMostWaiting) Keep(node, head, parts, count, TheClock().now, true);
    return 0;
  }
  for (;;) {
    NetworkSocket* const socket = FindReceiver(to, head);
    if (socket == nullptr) return -ECONNREFUSED;
    const Taken taken = HandOver(*socket, head, parts, count);
    if (taken == Taken::kNoRoom) Keep(node, head, parts, count, TheClock().now, true);
    if (taken != Taken::kGone) return 0;
    if (!ForgetIfClosed(*socket)) return 0;
  }
}

void Answer(const NetworkSocket& socket, const DatagramHead& head, const void* bytes, size_t size) {
  const iovec part = {const_cast<void*>(bytes), size};
  static_cast<void>(HandOver(socket, head, &part, 1));
}

bool IsCut(int node, const Ip& to) {
  const int other = NodeOf(to, node);
  if (other < 0 || other == node) return false;
  return MachineAt(node).down || MachineAt(other).down || LinkOf(node, other, to).cut;
}

bool HoldBytes(int fd, const NetworkSocket& socket, const iovec* parts, size_t count,
               long& result) {
  if (!socket.connected || (TheNetwork().holds == 0 && !IsCut(socket.node, socket.peer.ip)))
    return false;
  auto* held = std::ranges::find_if(TheNetwork().held, [&](const HeldBytes& one) {
    return one.pid != 0 && one.file == FileOf(socket);
  });
  if (held == TheNetwork().held.end()) {
    if (!IsCut(socket.node, socket.peer.ip)) return false;
    held = std::ranges::find_if(TheNetwork().held, [&](const HeldBytes& one) {
      return one.pid == 0 ||
             std::ranges::none_of(TheScheduler().threads, [&](const Thread& thread) {
               return thread.state != State::kFree && thread.pid == one.pid;
             });
    });
    if (held != TheNetwork().held.end()) {
      // A descriptor of its own, where programs have none: they may close theirs.
      constexpr int kHigh = 768;
      TheNetwork().holds += held->pid == 0 ? 1 : 0;
      held->pid = Me().pid;
      held->fd = static_cast<int>(Syscall(SYS_fcntl, fd, F_DUPFD_CLOEXEC, kHigh));
      if (held->fd < 0) GiveUpIfShortOfDescriptors();
      held->file = FileOf(socket);
      held->size = 0;
    }
  }
  const size_t size = SizeOf(parts, count);
  result = -ETIMEDOUT;  // TCP gives up in the end, too
  if (held == TheNetwork().held.end() || held->size + size > held->bytes.size()) return true;
  Gather(parts, count, held->bytes.data() + held->size);
  held->size += static_cast<uint32_t>(size);
  result = static_cast<long>(size);
  return true;
}

void SendHeldBytes() {
  for (HeldBytes& held : TheNetwork().held) {
    if (held.pid != Me().pid) continue;
    const NetworkSocket* const socket = FindSocket(held.fd);
    if (socket != nullptr && FileOf(*socket) == held.file) {
      if (IsCut(socket->node, socket->peer.ip)) continue;
      const long sent = Syscall(SYS_sendto, held.fd, held.bytes.data(), held.size,
                                MSG_DONTWAIT | MSG_NOSIGNAL, nullptr, 0);
      if (sent == -EAGAIN) continue;
      WakeOn(NodeOf(socket->peer.ip, socket->node), kData);
      if (sent > 0 && sent < held.size) {
        held.size -= static_cast<uint32_t>(sent);
        std::memmove(held.bytes.data(), held.bytes.data() + sent, held.size);
        continue;
      }
      Syscall(SYS_close, held.fd);
    }
    held.pid = 0;
    --TheNetwork().holds;
  }
}

Nanos NextDatagram() {
  Nanos next = kNever;
  for (const Datagram& datagram : Datagrams()) {
    if (datagram.used && !datagram.blocked) next = std::min(next, datagram.due);
  }
  return next;
}

void BringDatagrams() {
  for (;;) {
    Datagram* first = nullptr;
    for (Datagram& datagram : Datagrams()) {
      if (!datagram.used || datagram.blocked || datagram.due > TheClock().now) continue;
      const bool earlier = first == nullptr || datagram.due < first->due ||
                           (datagram.due == first->due && datagram.order < first->order);
      if (earlier) first = &datagram;
    }
    if (first == nullptr) break;
    if (Bring(*first)) {
      first->used = false;
    } else {
      Block(*first);
    }
  }
  while (TheNetwork().datagram_top > 0 &&
         !TheNetwork().datagrams[static_cast<size_t>(TheNetwork().datagram_top - 1)].used) {
    --TheNetwork().datagram_top;
  }
}

void UnblockDatagrams(int node) {
  if (Datagrams().empty()) return;
  for (Datagram& datagram : Datagrams()) {
    if (datagram.node == node) datagram.blocked = false;
  }
  BringDatagrams();
}

}  // namespace kernel
}  // namespace cmapsim
