#include "sim/world/kernel/files/syncs.h"

#include <cerrno>

#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/mounts.h"

namespace cmapsim {
inline namespace kernel {
namespace {

Text<128> CopyOf(uint64_t inode) {
  Text<128> name(DirectoryOfWorld().view());
  return name << kSyncedName << "/" << inode;
}

// The inode of a regular file of the world. 0 for any other file, or if syncs are not tracked.
uint64_t InodeOf(long fd) {
  struct stat status = {};
  struct stat of_world = {};
  if (!TheConfig().tracks_syncs || Syscall(SYS_fstat, fd, &status) != 0) return 0;
  Syscall(SYS_stat, DirectoryOfWorld().c_str(), &of_world);
  return S_ISREG(status.st_mode) && status.st_dev == of_world.st_dev ? status.st_ino : 0;
}

// A symbolic link at `to` is left alone.
void CopyFile(const char* from, const char* to) {
  const long source = Syscall(SYS_open, from, O_RDONLY | O_CLOEXEC);
  if (source < 0) return;
  const long target = Syscall(SYS_open, to, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
  if (target >= 0 && CopyData(source, target) == -ENOSPC)
    GiveUp("insufficient system resources: no space in /dev/shm for the nodes' disks");
  Syscall(SYS_close, source);
  if (target >= 0) Syscall(SYS_close, target);
}

// Visits the regular files below a directory of a node, but not what it has only in memory.
template <typename Visit>
void ForEachFile(Path& name, size_t root, Visit visit) {
  const size_t size = name.size();
  ForEachEntry(name.c_str(), [&](const dirent64& entry) {
    name << "/" << entry.d_name;
    if (entry.d_type == DT_REG) visit(name.c_str(), CopyOf(entry.d_ino));
    const bool is_on_disk =
        MountOf(TheConfig().mounts, name.view().substr(root)).kind != Mount::kVolatile;
    if (entry.d_type == DT_DIR && is_on_disk) ForEachFile(name, root, visit);
    name.Cut(size);
  });
}

template <typename Visit>
void ForEachFileOfNode(Visit visit) {
  Path root(RootOf({Mount::kLayer, {}, {}}, Me().node).view());
  if (TheConfig().tracks_syncs) ForEachFile(root, root.size(), visit);
}

}  // namespace

void NoteSynced(long fd) {
  const uint64_t inode = InodeOf(fd);
  if (inode != 0) CopyFile(LinkOfDescriptor(fd).c_str(), CopyOf(inode).c_str());
}

// A whiteout in place of the copy makes LoseUnsynced leave the file alone.
void NoteAlwaysSynced(long fd) {
  const uint64_t inode = InodeOf(fd);
  if (inode == 0) return;
  Syscall(SYS_unlink, CopyOf(inode).c_str());
  Syscall(SYS_symlink, kWhiteout, CopyOf(inode).c_str());
}

void SyncNode() {
  ForEachFileOfNode([](const char* file, const Text<128>& copy) { CopyFile(file, copy.c_str()); });
}

void LoseUnsynced() {
  ForEachFileOfNode([](const char* file, const Text<128>& copy) {
    if (IsWhiteout(copy.c_str())) return;
    struct stat status = {};
    Syscall(SYS_stat, file, &status);
    Syscall(SYS_chmod, file, S_IRUSR | S_IWUSR);
    Syscall(SYS_truncate, file, 0);
    CopyFile(copy.c_str(), file);
    Syscall(SYS_chmod, file, status.st_mode);
  });
}

}  // namespace kernel
}  // namespace cmapsim
