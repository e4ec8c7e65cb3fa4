// The buffers of Unix sockets are those of a stock Linux, whatever net.core.rmem_max and wmem_max
// say on the machine. SO_RCVBUFFORCE and SO_SNDBUFFORCE work for everybody: knet demands 8 MiB.
//
// Linux gives such a buffer only to the machine's root. So a sender whose real buffer is full
// waits a moment for its reader, where Linux would have queued the message.
//
// A Unix socket whose buffer is at the limit still carries datagrams of up to 2 MiB, as libqb's do
// where the limit is high. Otherwise a cmap_get with a buffer of 1 MiB would never return.
#pragma once

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// Whether this setsockopt(2) or getsockopt(2) is about the size of a send or receive buffer.
[[nodiscard]] bool IsAboutBuffer(const Call& call);
// These two carry out such a call, and return 0 or -errno.
[[nodiscard]] long SetBuffer(Call& call);
[[nodiscard]] long GetBuffer(Call& call);
// Whether the call sets SO_RCVBUFFORCE or SO_SNDBUFFORCE. That costs no virtual time, because
// whether a program makes the call depends on the machine.
[[nodiscard]] bool ForcesBuffer(const Call& call);

// After any call: if Linux's smaller buffer has caused `result`, completes the send or receive as
// with the larger one. `carry_out` repeats the call. Returns the result for the program.
[[nodiscard]] long GoBeyondRealBuffer(Call& call, CallFunction carry_out, long result);

}  // namespace kernel
}  // namespace cmapsim
