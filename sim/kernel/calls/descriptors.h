// What the kernel asks about descriptors.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] bool IsReady(int fd, short events);
[[nodiscard]] bool IsNonblocking(int fd);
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
