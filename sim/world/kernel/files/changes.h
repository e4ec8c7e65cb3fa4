// Checks that keep calls from changing read-only mounts and the machine's own files.
#pragma once

#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Before a call that is about to change, create or remove this entry. Returns 0 or -EROFS.
[[nodiscard]] long RefuseIfReadOnly(const FileEntry& entry);

// Whether the request of ioctl(2) would change a file of the machine that a layer covers.
[[nodiscard]] bool WouldChangeMachine(int fd, uint64_t request);

}  // namespace kernel
}  // namespace cmapsim
