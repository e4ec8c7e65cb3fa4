// What the kernel asks about descriptors.
#pragma once

#include <cstdint>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace kernel {

// Whether poll(2) reports one of `events`, an error or a hangup now. True for a negative `fd`.
[[nodiscard]] bool IsReady(int fd, short events);
[[nodiscard]] bool IsNonblocking(int fd);
// When a wait that begins now ends by SO_RCVTIMEO or SO_SNDTIMEO, or kNever.
[[nodiscard]] Nanos SocketDeadline(int fd, int option);
// Whether `fd` is a signalfd.
[[nodiscard]] bool IsSignalDescriptor(int fd);
// Whether the descriptor refers to a standard stream that the world inherited when it began.
[[nodiscard]] bool IsOutside(int fd);
// Records the files behind descriptors 0 to 2 for IsOutside.
void RecordOutsideDescriptors();
// Whether the descriptor is the kernel's (shared/capacity.h), which programs must not close.
[[nodiscard]] bool IsOwnDescriptor(int fd);

}  // namespace kernel
}  // namespace cmapsim
