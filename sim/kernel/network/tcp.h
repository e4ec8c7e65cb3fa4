// TCP, with Linux's timers on the virtual clock.
//
// A connection is two sockets. Bytes go from `unsent` of one to `unread` of the other at once, as
// far as there is room. If they or their acknowledgement cannot pass, the sender stalls: it tries
// again at doubling intervals, until it gets through, is reset, or gives up.
//
// A connection that works has no timer, not even for keepalive: a deadlock stays one.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/kernel/network/bytes.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] uint32_t EventsOfStream(const NetworkSocket& socket);

// The socket has its address and its peer. Its state tells how it goes.
void BeginConnecting(NetworkSocket& socket);
// The oldest connection in the listener's queue, or nullptr.
[[nodiscard]] NetworkSocket* FirstWaiting(const NetworkSocket& listener);
// The socket is as new again. Its connection, or those in its queue, are reset.
void Disconnect(NetworkSocket& socket);
// Its last descriptor has gone.
void CloseStream(NetworkSocket& socket);

// Takes as many bytes as there is room for.
void WriteStream(NetworkSocket& socket, Parts& bytes);
// The last byte that was written is one of MSG_OOB.
void MarkUrgent(const NetworkSocket& socket, char byte);
[[nodiscard]] bool HasUrgent(const NetworkSocket& socket);
// The program has taken so many bytes of `unread`.
void TakeFromStream(NetworkSocket& socket, size_t size);
// Sends what can be sent, and sets the timer. For after a change of the socket or of its link.
void Advance(NetworkSocket& socket);

[[nodiscard]] Nanos NextTcpTimer();
void FireTcpTimers();

}  // namespace kernel
}  // namespace cmapsim
