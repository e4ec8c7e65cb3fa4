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
// Builds the root from the world's table of mounts. Needs new mount and pid namespaces.
[[nodiscard]] ErrorOr<void> EnterNodeRoot();
// Makes the directory and its parents writable on the node. A failure shows at the first write.
void MakeOwnDirectories(const std::filesystem::path& directory);

}  // namespace init
}  // namespace cmapsim
