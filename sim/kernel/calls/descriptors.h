// What the kernel asks about descriptors.
#pragma once

#include <cstdint>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] bool IsReady(int fd, short events);
[[nodiscard]] bool IsNonblocking(int fd);
// When a wait that begins now ends by SO_RCVTIMEO or SO_SNDTIMEO, or kNever.
[[nodiscard]] Nanos SocketDeadline(int fd, int option);
// Of signalfd(2).
[[nodiscard]] bool IsSignalDescriptor(int fd);
// A pipe, a socket or a terminal that was open before the world began.
[[nodiscard]] bool IsOutside(int fd);
// The first process remembers its descriptors.
void RememberOutside();
// Programs must not close these.
[[nodiscard]] bool IsOwnDescriptor(int fd);

}  // namespace kernel
}  // namespace cmapsim
