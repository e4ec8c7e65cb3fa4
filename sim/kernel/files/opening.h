// What open(2) may reach, and what a layer (layer.h) needs before and after it.
#pragma once

#include <sys/stat.h>

#include "sim/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// `status`: the file's; all zeros if there is none. Returns 0 or -errno. `entry.name` may change.
[[nodiscard]] long PrepareOpening(FileEntry& entry, int flags, const struct stat& status);
// `fd`: the result of the call.
void FinishOpening(FileEntry& entry, int flags, long fd);

}  // namespace kernel
}  // namespace cmapsim
