// The buffers of Unix sockets are those of a stock Linux, whatever net.core.rmem_max and wmem_max
// say on the machine. SO_RCVBUFFORCE and SO_SNDBUFFORCE work for everybody: knet demands 8 MiB.
//
// Linux gives such a buffer only to the machine's root. So a sender whose real buffer is full
// waits a moment for its reader, where Linux would have queued the message.
//
// A Unix socket whose buffer is at the limit still carries datagrams of up to 2 MiB, as libqb's do
// where the limit is high. Otherwise a cmap_get with a buffer of 1 MiB would never return.
#pragma once

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// For setsockopt(2) and getsockopt(2).
[[nodiscard]] bool IsAboutBuffer(const Call& call);
[[nodiscard]] long SetBuffer(Call& call);
[[nodiscard]] long GetBuffer(Call& call);
// Such a call costs no virtual time, because whether a program makes it depends on the machine.
[[nodiscard]] bool ForcesBuffer(const Call& call);

// Emulates the larger buffers after any call, whose result was `result`. Returns the program's.
[[nodiscard]] long GoBeyondRealBuffer(Call& call, CallFunction carry_out, long result);

}  // namespace kernel
}  // namespace cmapsim
