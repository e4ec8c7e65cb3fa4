// A layer: the changes that a world has made to the machine's files. The machine's own stay as they
// are. It works as overlayfs does, but needs no namespace, so it is the same for each user.
//
// A layer is a tree in the world's directory. A file is copied up into it before its first change,
// with the directories that lead to it. A whiteout (shared/config.h) hides a file that is removed.
// A directory has the entries of both trees, and keeps the machine's device and inode.
//
// The functions take entries whose mount is a layer, and return 0 or -errno. If a change is allowed
// but cannot be redirected, a note names the file.
//
// Rare differences from real files (docs/reference/world.md has the common ones):
// - The first 4,096 copies keep their inode number, and descriptors that were already open see the
//   new content. Later copies behave as if the file had been replaced by a rename.
// - Processes do not follow a directory of the machine when it is renamed.
// - In directories with more than 1,024 files or 8 MiB, inotify also reports the layer's own
//   operations.
// - A socket in the layer reports its absolute path, which can be wrong if it is longer than 80
//   bytes.
#pragma once

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

#include <array>
#include <string_view>

#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Makes the root of a node, and its own directories. They are empty.
void MakeDirectoriesOf(int node);
// Copies up directories that other users may write to, while this process still has root's rights.
void PrepareForOtherUsers();

// Linux's path of the entry inside its layer, whether or not a file is there.
[[nodiscard]] Path NameInLayer(const FileEntry& entry);

// Whether the caller may use the file in this `mode` of access(2).
[[nodiscard]] long CheckAccess(const FileEntry& entry, int mode);

// What CopyUp copies: only the attributes, a file's data too, or also all below a directory.
enum class Copy : uint8_t { kWithoutData, kWithData, kWithTree };
// Copies the entry and its parent directories into the layer. A device cannot be copied.
[[nodiscard]] long CopyUp(FileEntry& entry, Copy copy);

// Before the caller creates, removes or renames the entry in the layer: checks its right to that,
// and copies the directory up. Afterwards `entry.name` is the one in the layer.
[[nodiscard]] long BeginChange(FileEntry& entry);
// These bracket a call that creates the entry: its whiteout is removed, and put back on failure.
[[nodiscard]] long BeginCreation(FileEntry& entry);
void EndCreation(FileEntry& entry, long result);
// After the entry was removed: hides the machine's file of that name with a whiteout.
void AddWhiteout(const FileEntry& entry);
// After a directory was created or moved here: hides the machine's files below that name.
void HideMachineFilesBelow(const FileEntry& entry);
// Removes the whiteouts of a directory. -ENOTEMPTY: it has other entries.
[[nodiscard]] long EmptyDirectory(const FileEntry& entry);

// Copies all entries of a directory of the layer up, unless that is too much or fails. It is then
// *opaque*: the machine's entries do not count, so that a change needs neither a copy nor a
// whiteout.
void MakeOpaque(FileEntry& entry);
// Whether this directory of a layer hides all that the machine has in it.
[[nodiscard]] bool IsOpaque(const char* directory);

// Gives a status from the layer the identity that programs see, and a foreign directory its owner.
void MergeStatus(const FileEntry& entry, struct stat& status);

// Calls `visit(entry)` for each entry of an open directory but "." and "..". It may change the
// directory.
template <typename Visit>
void ForEachEntryOf(long fd, Visit visit) {
  alignas(dirent64) std::array<char, 2048> entries;
  for (long size = 0; (size = Syscall(SYS_getdents64, fd, entries.data(), entries.size())) > 0;) {
    for (long at = 0; at < size;) {
      const auto& entry = *reinterpret_cast<const dirent64*>(entries.data() + at);
      at += entry.d_reclen;
      if (const std::string_view name = entry.d_name; name != "." && name != "..") visit(entry);
    }
  }
}

// The same for the directory with this Linux path, if it can be opened.
template <typename Visit>
void ForEachEntry(const char* directory, Visit visit) {
  const long fd = Syscall(SYS_open, directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0) return;
  ForEachEntryOf(fd, visit);
  Syscall(SYS_close, fd);
}

// Whether the file with this Linux path is a whiteout.
[[nodiscard]] bool IsWhiteout(const char* name);
// Copies the data of one regular file over that of another. Holes stay holes.
[[nodiscard]] long CopyData(long from, long to);

}  // namespace kernel
}  // namespace cmapsim
