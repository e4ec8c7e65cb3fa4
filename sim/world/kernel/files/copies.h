// A file of the machine and its copy in a layer are one file for programs: it keeps its device and
// inode, and descriptors from before the copy read what is written later.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <optional>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Set in the inode of a file created in a layer, so that it differs from those of the machine.
inline constexpr uint64_t kInodeOfLayer = uint64_t{1} << 52;

// Records the original of a new copy, which is no directory. `copy` is its path in the layer.
void NoteCopy(const char* copy, const struct stat& original);
// Rebuilds the index by inode, after restoring a checkpoint has given the copies new inodes.
void IndexCopiesAgain();

// For a status from a layer: gives it the device and inode that programs see.
void MergeIdentity(const FileEntry& entry, struct stat& status);

// `entry` is what ResolveOpened says of `fd`. Opens its copy if it is the machine's, and the
// machine's file if it is a copy. Returns a descriptor for reading, or -errno.
[[nodiscard]] long OpenOtherSide(int fd, const FileEntry& entry);

// If the descriptor in `argument` is a file of the machine that has been copied up since, carries
// out the read or query on the copy. Otherwise returns nullopt.
[[nodiscard]] std::optional<long> PassToCopy(const Call& call, int argument = 0);

}  // namespace kernel
}  // namespace cmapsim
