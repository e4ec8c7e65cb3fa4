// TCP, with Linux's timers on the virtual clock.
//
// A connection is two sockets. Bytes go from `unsent` of one to `unread` of the other at once, as
// far as there is space. If they or their acknowledgement cannot pass, the sender stalls: it tries
// again at doubling intervals, until it gets through, is reset, or gives up.
//
// A connection that works has no timer, not even for keepalive, which would hide a deadlock.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/world/kernel/network/bytes.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// The poll(2) events that hold for this TCP socket now.
[[nodiscard]] uint32_t EventsOfStream(const NetworkSocket& socket);

// Sends the first SYN of a socket that has its address and peer. `tcp.state` shows the outcome.
void BeginConnecting(NetworkSocket& socket);
// The oldest connection in the listener's queue, or nullptr.
[[nodiscard]] NetworkSocket* FirstQueuedConnection(const NetworkSocket& listener);
// Returns the socket to TcpState::kNew, and resets its connection or those in its accept queue.
void Disconnect(NetworkSocket& socket);
// After the last close: sends a FIN, or a reset if data is unread or SO_LINGER has the time 0.
void CloseStream(NetworkSocket& socket);

// Takes as many bytes as there is space for.
void WriteStream(NetworkSocket& socket, Parts& bytes);
// Marks the last byte that was written as urgent (MSG_OOB).
void MarkUrgent(const NetworkSocket& socket, char byte);
// Whether an urgent byte (MSG_OOB) has arrived that the program has not read.
[[nodiscard]] bool HasUrgent(const NetworkSocket& socket);
// Drops `size` bytes that the program has read, and lets the other end fill the space.
void TakeFromStream(NetworkSocket& socket, size_t size);
// Sends what can be sent, and sets the timer. For after a change of the socket or of its link.
void Advance(NetworkSocket& socket);

[[nodiscard]] Nanos NextTcpTimer();
void FireTcpTimers();

}  // namespace kernel
}  // namespace cmapsim
