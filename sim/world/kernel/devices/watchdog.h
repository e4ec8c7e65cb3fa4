// A node's /dev/watchdog, as Linux's watchdog-api.rst describes it. The first process resets the
// node when WatchdogState::due has come.
#pragma once

#include <string_view>

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// Starts the watchdog for a newly opened `fd`. Returns `fd`, or closes it and returns -errno.
[[nodiscard]] long StartWatchdog(int fd);
// Handles a write to the watchdog: restarts its timeout, and notes whether the magic "V" came.
void FeedWatchdog(std::string_view written);
// Carries out an ioctl(2) on the watchdog, such as WDIOC_SETTIMEOUT.
[[nodiscard]] long ControlWatchdog(const Call& call);
// Stops the watchdog of this thread's node, if it was closed after the magic "V".
void StopClosedWatchdog();

}  // namespace kernel
}  // namespace cmapsim
