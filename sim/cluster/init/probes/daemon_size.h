// Measures what a daemon holds, through /proc.
#pragma once

#include <sys/types.h>

#include <optional>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace init {

// Its memory is what malloc has handed out of the heap, and its other private, writable mappings.
// Nothing: the process has ended, or cannot be inspected.
[[nodiscard]] std::optional<ev::Size> SizeOfDaemon(pid_t pid);

}  // namespace init
}  // namespace cmapsim
