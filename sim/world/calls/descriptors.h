// What the starter asks about descriptors.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace world {

[[nodiscard]] bool IsReady(int fd, short events);
[[nodiscard]] bool IsNonblocking(int fd);
// A pipe, a socket or a terminal that was open before the world began.
[[nodiscard]] bool IsOutside(int fd);
// The first process remembers its descriptors.
void RememberOutside();
// Programs must not close these.
[[nodiscard]] bool IsOwnDescriptor(int fd);

}  // namespace world
}  // namespace cmapsim
