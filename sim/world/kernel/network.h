// The network of a world. No packet reaches the machine's network, and programs do not see the
// machine's interfaces: an address outside of the world is unreachable.
//
// The world has its own UDP and TCP (network/udp.h, network/tcp.h), with all data and timers in its
// memory. This needs no namespaces and no free ports, and nothing runs on the real clock. Linux
// only has a descriptor for each socket (network/socket_table.h, network/readiness.h).
//
// This file has the addresses and interfaces, and what the rest of the kernel needs to know.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/world/kernel/names.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

inline constexpr Ip kAnyIpv6 = {};
inline constexpr Ip kLoopbackIpv6 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};

[[nodiscard]] Ip Ipv4(uint8_t a, uint8_t b, uint8_t c, uint8_t d);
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
inline constexpr uint32_t kQueueLength = 1000;
// An IP address of an interface, with its prefix length.
struct InterfaceAddress {
  int interface;
  Ip ip;
  int prefix;
};
// Calls `visit` with each InterfaceAddress that the node has now, those of IPv4 first.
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
// The interface's IFF_* flags.
[[nodiscard]] int FlagsOf(int interface);
[[nodiscard]] Ip BroadcastOf(const InterfaceAddress& address);
// Writes the six bytes of the interface's MAC address to `to`.
void CopyHardwareAddress(int node, int interface, char* to);

// Creates a default node, unless the command has described the nodes.
void MakeFirstNode();

// The simulated socket that `fd` stands for. Null if it is no socket of the world's network.
[[nodiscard]] NetworkSocket* FindSocket(int fd);
// Tells AttendToNetwork that descriptors of this node may have gone without close(2), as at exit.
void NoteClosedDescriptors(int node);
// Closes sockets that have lost their last descriptor, and applies the first process's changes to
// links and power. A thread calls this when it gets the turn or begins a call.
void AttendToNetwork();

// Delivers the IP datagrams that are due: those of UDP and ICMP, and what the timers of TCP send.
void DeliverDueNetworkEvents();
// When the next datagram arrives or TCP timer fires, or kNever.
[[nodiscard]] Nanos NextNetworkEventTime();

}  // namespace kernel
}  // namespace cmapsim
