// Measures the descriptors and the memory of a corosync daemon through /proc, to detect leaks.
#pragma once

#include <sys/types.h>

#include <optional>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace init {

// Takes one measurement. `memory` is what malloc has handed out of the heap, plus the other
// private, writable mappings. Nothing: the process has ended, or cannot be inspected.
[[nodiscard]] std::optional<ev::Size> SizeOfDaemon(pid_t pid);

}  // namespace init
}  // namespace cmapsim
