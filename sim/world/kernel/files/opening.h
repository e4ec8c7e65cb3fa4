// What open(2) may reach, and what a layer (layer.h) needs before and after it.
#pragma once

#include <sys/stat.h>

#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Before open(2): checks that it is allowed, and copies a file that it may change into its layer.
// `status` is the file's, or all zeros. Returns 0 or -errno. `entry.name` may change.
[[nodiscard]] long PrepareOpening(FileEntry& entry, int flags, const struct stat& status);
// After open(2), whose result is `fd`: records the change, or restores the whiteout on failure.
void FinishOpening(FileEntry& entry, int flags, long fd);

}  // namespace kernel
}  // namespace cmapsim
