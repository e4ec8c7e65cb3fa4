// What happens to packets between nodes.
#pragma once

#include <cstddef>

#include "sim/world/kernel/network/arrivals.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Whether `node` has this address now.
[[nodiscard]] bool HasAddress(int node, const Ip& ip);
// Checks that `to` has a route, and turns a wildcard into a local address. Returns 0 or -errno.
[[nodiscard]] long Route(const NetworkSocket& socket, SocketAddress& to);
// Whether any packet that `node` sends to this address arrives.
[[nodiscard]] bool Reaches(int node, const Ip& to);
// The largest packet that `node` can send there in one piece.
[[nodiscard]] size_t MtuTo(int node, const Ip& to);
// The size of the IP and UDP headers of a datagram to this address.
[[nodiscard]] size_t HeadersTo(const Ip& to);
// The number of packets into which eth0 divides a datagram.
[[nodiscard]] size_t FragmentsOf(const DatagramHead& head);

// Puts a datagram for another node on its way, unless the link loses it. It takes the bytes.
void SendOverLink(int node, const DatagramHead& head, ByteQueue& bytes);
// Sends a datagram back to its sender as an ICMP error, if the link and the rate limit allow.
void ReturnOverLink(int node, const DatagramHead& head, ByteQueue& bytes);

// The datagrams that links are carrying. Whoever takes one out owns its bytes.
[[nodiscard]] DatagramQueue DatagramsInFlight();

}  // namespace kernel
}  // namespace cmapsim
