// The buffers of all sockets are those of a stock Linux, whatever net.core.rmem_max and wmem_max
// say on the machine. SO_RCVBUFFORCE and SO_SNDBUFFORCE work for everybody: knet demands 8 MiB.
//
// The kernel gives such a buffer only to the machine's root. So a sender whose real buffer is full
// waits a moment for its reader, where Linux would have queued the message.
#pragma once

#include "sim/world/calls/calls.h"

namespace cmapsim::inline world {

// For setsockopt(2) and getsockopt(2).
[[nodiscard]] bool IsAboutBuffer(const Call& call);
[[nodiscard]] long SetBuffer(Call& call);
[[nodiscard]] long GetBuffer(Call& call);
// A program makes this call only where the machine's limit is low, so it takes no time.
[[nodiscard]] bool ForcesBuffer(const Call& call);

// After `carry_out` has failed with EAGAIN. Returns the result of the last try.
[[nodiscard]] long SendAgainIfForced(Call& call, CallFunction carry_out);

}  // namespace cmapsim::inline world
