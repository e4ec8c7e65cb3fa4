// Finds what the name of a file means in a world. It takes one component after the other, as Linux
// does, so that no relative name, ".." or symbolic link leads past a mount (shared/config.h).
//
//   FileEntry entry;
//   Resolve(AT_FDCWD, "../lock/x", /*follows=*/true, entry);     // in /var/lib
//   entry.path == "/run/lock/x";  entry.name == "/dev/shm/cmapsim-AbCdEf/0/run/lock/x";
#pragma once

#include <string_view>

#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// How the names of libqb's files begin. They come and go with each connection.
inline constexpr std::string_view kRingPrefix = "/dev/shm/qb-";

// A resolved path: its mount, whether and where the file exists, and the name to give to Linux.
struct FileEntry {
  enum Origin : uint8_t {
    kAbsent,
    kMachine,
    kWorld,    // in an own directory or a layer
    kRemoved,  // a whiteout hides what the machine has
  };

  Path path;                     // as programs see it, without symbolic links; the root is empty
  const Mount* mount = nullptr;  // null: the name is no path, and Linux says why
  Origin place = kAbsent;
  const char* name = nullptr;  // for Linux: the given one if that means the same, or else `scratch`
  Path scratch;
  bool ends_with_dot = false;
  // One of libqb's names, which was not looked up. It is no link or pipe, but may be missing.
  bool is_ring = false;

  [[nodiscard]] bool exists() const { return place == kMachine || place == kWorld; }
  [[nodiscard]] bool is_layered() const { return mount != nullptr && mount->is_layer(); }
};

// Resolves `name`, relative to `directory` as for openat(2), into `entry`. `follows`: a link at the
// end stands for its target. Returns 0, also if only the last component is missing, or -errno.
[[nodiscard]] long Resolve(int directory, const char* name, bool follows, FileEntry& entry);
// As Resolve, for the file behind a descriptor. A file without a path gets no mount.
void ResolveOpened(int fd, FileEntry& entry);

// Linux's path for reading the file that programs call `name`. The result may point into `scratch`.
[[nodiscard]] const char* FileName(const char* name, Path& scratch);

// The directory that holds this world's own files, such as "/dev/shm/cmapsim-AbCdEf".
[[nodiscard]] Text<64> DirectoryOfWorld();
// Where the world has the files of this mount, under their full names.
[[nodiscard]] Text<64> RootOf(const Mount& mount, int node);
// Whether Linux's name is that of a file that only this world has.
[[nodiscard]] bool IsPrivateToWorld(std::string_view name);
// Changes a name of Linux's into the program's, and returns its size. It is never longer.
[[nodiscard]] long ProgramsFileName(char* name, long size);
// What Linux calls the file behind a descriptor, or the working directory for AT_FDCWD.
void NameOfDescriptor(long fd, Path& name);

// The identity (shared/memory.h) of the file with this status.
[[nodiscard]] inline uint64_t IdentityOf(const struct stat& status) {
  return IdentityOf(status.st_dev, status.st_ino);
}

}  // namespace kernel
}  // namespace cmapsim
