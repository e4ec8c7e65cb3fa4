// The root directory of a real node. It is a tmpfs with the machine's directories mounted in it,
// read-only. A directory becomes the node's own when its mount is replaced by one for each of its
// subdirectories, and by a symbolic link for each file. So no change reaches the machine.
//
//   SealMachine();                          // once, in the sandbox
//   EnterNodeRoot();                        // in the first process of each node
//   MakeOwnDirectories("/usr/local/bin");
#pragma once

#include <filesystem>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace init {

// Makes all mounts of this namespace read-only, and prepares what the nodes share.
[[nodiscard]] ErrorOr<void> SealMachine();
// Follows the world's table of mounts. The caller has new namespaces of mounts and of processes.
[[nodiscard]] ErrorOr<void> EnterNodeRoot();
// The directory, and all that lead to it. A failure shows when the caller writes there.
void MakeOwnDirectories(const std::filesystem::path& directory);

}  // namespace init
}  // namespace cmapsim
