// A node's /dev/watchdog, as Linux's watchdog-api.rst describes it. The first process resets the
// node when WatchdogState::due has come.
#pragma once

#include <string_view>

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// The descriptor is new. Returns it, or closes it and returns -errno.
[[nodiscard]] long StartWatchdog(int fd);
void FeedWatchdog(std::string_view written);
[[nodiscard]] long ControlWatchdog(const Call& call);
// Stops that of this thread's node, if it was closed after the magic "V".
void StopClosedWatchdog();

}  // namespace kernel
}  // namespace cmapsim
