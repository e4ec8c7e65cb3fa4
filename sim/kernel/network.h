// The network of a world. No packet reaches the machine's network, and programs do not see the
// machine's interfaces: an address outside of the world is unreachable.
//
// A socket of the network is a Unix socket of Linux, with a name that the world gives it. So
// Linux itself answers for streams, queues and waits. This needs no namespaces and no free ports,
// and has no timers of TCP, which would run on the real clock. The world keeps the rest: addresses,
// ports, and options. Datagrams have a head with both addresses.
//
//   NetworkSocket* const socket = FindSocket(fd);       // nullptr: another descriptor
//   Transmit(*socket, head, bytes, size);               // to whoever listens there
#pragma once

#include <sys/socket.h>
#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/kernel/names.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

inline constexpr Ip kAnyIpv6 = {};
inline constexpr Ip kLoopbackIpv6 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
inline constexpr Ip kAnyIpv4 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};

[[nodiscard]] Ip Ipv4(uint8_t a, uint8_t b, uint8_t c, uint8_t d);
[[nodiscard]] bool IsIpv4(const Ip& ip);
[[nodiscard]] bool IsAny(const Ip& ip);
[[nodiscard]] bool IsLoopback(const Ip& ip);
// The node that has this address, seen from `node`. -1: it is outside of the world.
[[nodiscard]] int NodeOf(const Ip& ip, int node);
// The address from which `node` sends to `to`.
[[nodiscard]] Ip SourceFor(const Ip& to, int node);

// The interfaces of each node, by their indices.
inline constexpr int kLoopback = 1;      // lo
inline constexpr int kOwnInterface = 2;  // eth0
inline constexpr int kLoopbackMtu = 65536;
inline constexpr int kMtu = 1500;
inline constexpr uint32_t kQueueLength = 1000;
struct InterfaceAddress {
  int interface;
  Ip ip;
  int prefix;
};
template <typename Visit>
void ForEachAddress(int node, Visit visit) {
  visit(InterfaceAddress{kLoopback, Ipv4(127, 0, 0, 1), 8});
  const Machine& own = MachineAt(node);
  const size_t addresses = own.down ? 0 : static_cast<size_t>(own.addresses);
  for (size_t i = 0; i < addresses; ++i) {
    if (IsIpv4(own.ips[i])) visit(InterfaceAddress{kOwnInterface, own.ips[i], 24});
  }
  visit(InterfaceAddress{kLoopback, kLoopbackIpv6, 128});
  for (size_t i = 0; i < addresses; ++i) {
    if (!IsIpv4(own.ips[i])) visit(InterfaceAddress{kOwnInterface, own.ips[i], 64});
  }
}
[[nodiscard]] std::string_view NameOfInterface(int interface);  // empty: there is none
[[nodiscard]] int MtuOf(int interface);
[[nodiscard]] int FlagsOf(int interface);
[[nodiscard]] Ip BroadcastOf(const InterfaceAddress& address);
void CopyHardwareAddress(int node, int interface, char* to);

// The world's first node, unless the command has described it.
void MakeFirstNode();

// A new socket of the network, which has this id (LinuxNameOf), or none: 0. nullptr: too many.
NetworkSocket* RememberNetworkSocket(int fd, uint32_t id);
[[nodiscard]] uint32_t NewSocketId();
[[nodiscard]] NetworkSocket* FindSocket(int fd);
[[nodiscard]] NetworkSocket* FindSocketById(uint32_t id);
// Linux's name of a socket with this id, and back. 0: it is no such name.
[[nodiscard]] SocketName LinuxNameOf(uint32_t id);
[[nodiscard]] uint32_t IdOf(const SocketName& name);
// Forgets a socket whose last descriptor is closed. Returns whether it did.
bool ForgetIfClosed(NetworkSocket& socket);

// Gives the socket this address. Port 0: any free one. Returns 0 or -errno.
[[nodiscard]] long BindTo(NetworkSocket& socket, const Place& place);
// Who takes connections to this address of the node. nullptr: nobody.
[[nodiscard]] NetworkSocket* FindListener(const Place& to, int node);

// Sends a datagram. It arrives at once within a node, if there is room, and later otherwise.
// Returns 0, or -ECONNREFUSED if the node has no such socket.
long Transmit(int node, const DatagramHead& head, const iovec* parts, size_t count);
// Puts a datagram into the socket's own queue.
void Answer(const NetworkSocket& socket, const DatagramHead& head, const void* bytes, size_t size);

// Whether nothing that `node` sends gets to this address.
[[nodiscard]] bool IsCut(int node, const Ip& to);
// Keeps what is sent on a connection while its link is cut. Returns whether it did, or would have
// to: `result` is then that of the call.
[[nodiscard]] bool HoldBytes(int fd, const NetworkSocket& socket, const iovec* parts, size_t count,
                             long& result);
// Sends what was kept for this process, where the link works again.
void SendHeldBytes();

// Brings datagrams that are due, and those for which there is room again.
void BringDatagrams();
[[nodiscard]] Nanos NextDatagram();
// Somebody has read from a socket of this node.
void UnblockDatagrams(int node);

}  // namespace kernel
}  // namespace cmapsim
