// A file of the machine and its copy in a layer are one file for programs: it keeps its device and
// inode, and descriptors from before the copy read what is written later.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <optional>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// A bit that the inode of each new file of a layer shows.
inline constexpr uint64_t kInodeOfLayer = uint64_t{1} << 52;

// `copy` is the name in a layer of a new copy, which is no directory.
void NoteCopy(const char* copy, const struct stat& original);
// After the copies have got other inodes, as from a checkpoint.
void IndexCopiesAgain();

// For a status from a layer: gives it the device and inode that programs see.
void MergeIdentity(const FileEntry& entry, struct stat& status);

// `entry` is what ResolveOpened says of `fd`. Opens its copy if it is the machine's, and the
// machine's file if it is a copy. Returns a descriptor for reading, or -errno.
[[nodiscard]] long OpenOtherSide(int fd, const FileEntry& entry);

// Carries out a call that reads from the descriptor in `argument`, or asks about it, with the
// file's copy. Nothing: it is no file of the machine that has one.
[[nodiscard]] std::optional<long> PassToCopy(const Call& call, int argument = 0);

}  // namespace kernel
}  // namespace cmapsim
