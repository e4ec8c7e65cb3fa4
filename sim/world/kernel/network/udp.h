// UDP: the queues of datagrams and of errors, as udp(7) and ip(7) describe them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/world/kernel/network/bytes.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// The poll(2) events that hold for this datagram socket now.
[[nodiscard]] uint32_t EventsOfDatagrams(const NetworkSocket& socket);

// Adds these bytes to the socket's next datagram, and sends that unless `more` follow. Within a
// node it arrives at once. Returns 0 or -errno.
[[nodiscard]] long SendDatagram(NetworkSocket& socket, const SocketAddress& from,
                                const SocketAddress& to, Parts& bytes, bool more);
// Delivers a datagram, or the error that came back for one, on `node`. The caller keeps the bytes.
void Arrive(int node, DatagramHead head, ByteQueue& bytes);
// Queues a datagram for this socket to read: the reply to its netlink request.
void Answer(NetworkSocket& socket, const void* bytes, size_t size);

// The head of the first datagram in a socket's `unread` or `errors`.
[[nodiscard]] DatagramHead FirstHeadOf(const ByteQueue& queue);
// Removes the first datagram from `queue`, which is the socket's `unread` or `errors`.
void DropFirst(NetworkSocket& socket, ByteQueue& queue);

}  // namespace kernel
}  // namespace cmapsim
