// The system calls of the idle machine that take a path, or that change what stat(2) tells.
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cstring>

#include "sim/host/calls/carry_out.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {
namespace {

// The same call in its most general form, such as openat for open.
RealSystemCall ToGeneralForm(const RealSystemCall& call) {
  constexpr long kHere = AT_FDCWD;
  const auto& a = call.arguments;
  const auto empty = reinterpret_cast<long>("");
  // clang-format off
  switch (call.number) {
    case SYS_open: return {SYS_openat, {kHere, a[0], a[1], a[2]}};
    case SYS_creat: return {SYS_openat, {kHere, a[0], O_CREAT | O_WRONLY | O_TRUNC, a[1]}};
    case SYS_stat: return {SYS_newfstatat, {kHere, a[0], a[1], 0}};
    case SYS_lstat: return {SYS_newfstatat, {kHere, a[0], a[1], AT_SYMLINK_NOFOLLOW}};
    case SYS_fstat: return {SYS_newfstatat, {a[0], empty, a[1], AT_EMPTY_PATH}};
    case SYS_access: return {SYS_faccessat2, {kHere, a[0], a[1], 0}};
    case SYS_faccessat: return {SYS_faccessat2, {a[0], a[1], a[2], 0}};
    case SYS_readlink: return {SYS_readlinkat, {kHere, a[0], a[1], a[2]}};
    case SYS_mkdir: return {SYS_mkdirat, {kHere, a[0], a[1]}};
    case SYS_mknod: return {SYS_mknodat, {kHere, a[0], a[1], a[2]}};
    case SYS_unlink: return {SYS_unlinkat, {kHere, a[0], 0}};
    case SYS_rmdir: return {SYS_unlinkat, {kHere, a[0], AT_REMOVEDIR}};
    case SYS_rename: return {SYS_renameat2, {kHere, a[0], kHere, a[1], 0}};
    case SYS_renameat: return {SYS_renameat2, {a[0], a[1], a[2], a[3], 0}};
    case SYS_link: return {SYS_linkat, {kHere, a[0], kHere, a[1], 0}};
    case SYS_symlink: return {SYS_symlinkat, {a[0], kHere, a[1]}};
    case SYS_chmod: return {SYS_fchmodat, {kHere, a[0], a[1], 0}};
    case SYS_fchmod: return {SYS_fchmodat, {a[0], empty, a[1], AT_EMPTY_PATH}};
    case SYS_fchmodat: return {SYS_fchmodat, {a[0], a[1], a[2], 0}};
    case SYS_chown: return {SYS_fchownat, {kHere, a[0], a[1], a[2], 0}};
    case SYS_lchown: return {SYS_fchownat, {kHere, a[0], a[1], a[2], AT_SYMLINK_NOFOLLOW}};
    case SYS_fchown: return {SYS_fchownat, {a[0], empty, a[1], a[2], AT_EMPTY_PATH}};
    case SYS_utimensat:
      return a[1] != 0 ? call : RealSystemCall{SYS_utimensat, {a[0], empty, a[2], AT_EMPTY_PATH}};
    default: return call;
  }
  // clang-format on
}

Links LinksOf(long flags) {
  return (flags & AT_SYMLINK_NOFOLLOW) != 0 ? Links::kKeepLast : Links::kFollow;
}

bool NamesDescriptor(const char* path, long flags) {
  return (flags & AT_EMPTY_PATH) != 0 && (path == nullptr || *path == '\0');
}

int OpenEntry(VirtualHost& host, PathEntry& entry, int flags) {
  const auto add = [&](std::unique_ptr<PlainFile> file) {
    return host.descriptors().Add(host.descriptors().Keep(std::move(file)), 0, flags);
  };
  const bool changes = (flags & (O_ACCMODE | O_TRUNC)) != 0;
  if (entry.descriptor >= 0) return Duplicate(host, entry.descriptor, 0, flags);
  if (entry.Is(S_IFDIR)) {
    if (changes || (flags & O_CREAT) != 0) return -EISDIR;
    return add(std::make_unique<ListedDirectory>(host, flags, entry));
  }
  if ((flags & O_DIRECTORY) != 0) return -ENOTDIR;
  if (entry.Is(S_IFLNK)) return -ELOOP;
  // Opening /dev/tty fails, because the program has no terminal.
  if (entry.Is(S_IFSOCK) || entry.path == "/dev/tty") return -ENXIO;
  if (!entry.Is(S_IFREG)) return add(OpenDevice(host, flags, entry.status()));
  if (!entry.inode && !changes) {
    const int reading = flags & (O_CLOEXEC | O_NONBLOCK | O_PATH);
    const int real = Real().openat(AT_FDCWD, entry.real_path.c_str(), reading | O_NOFOLLOW);
    return AdoptRealDescriptor(host, real < 0 ? -errno : real, flags);
  }
  Inode& inode = host.files().CopyToMemory(entry);
  if ((flags & O_TRUNC) != 0) host.files().Truncate(inode, 0);
  return add(std::make_unique<MemoryFile>(host, flags, entry.inode));
}

int OpenPath(VirtualHost& host, int directory, const char* path, int flags, mode_t mode) {
  FileTree& tree = host.files();
  if ((flags & O_PATH) != 0) flags &= O_PATH | O_CLOEXEC | O_DIRECTORY | O_NOFOLLOW;
  const bool is_exclusive = (flags & O_CREAT) != 0 && (flags & O_EXCL) != 0;
  const bool keeps_link = is_exclusive || (flags & O_NOFOLLOW) != 0;
  PathEntry entry = tree.Find(directory, path, keeps_link ? Links::kKeepLast : Links::kFollow);
  const int access = flags & O_ACCMODE;
  mode = S_IFREG | (mode & ALLPERMS);
  if ((flags & O_TMPFILE) == O_TMPFILE && entry.error == 0 && entry.Is(S_IFDIR)) {
    entry.inode = tree.MakeInode(mode);
    return entry.inode ? OpenEntry(host, entry, flags & ~O_TMPFILE) : -ENOSPC;
  }
  // In configfs and cgroupfs, the kernel fills a new directory with files. So a program may open
  // any name there for writing, even without O_CREAT.
  const bool is_attribute = entry.is_free && entry.IsBelow("/sys") && entry.directory &&
                            entry.directory->is_new && access != O_RDONLY;
  int error = 0;
  if (is_attribute) {
    error = tree.Create(entry, S_IFREG | 0644);
  } else if (is_exclusive || (entry.is_free && (flags & O_CREAT) != 0)) {
    error =
        entry.is_free && std::string_view(path).ends_with('/') ? -EISDIR : tree.Create(entry, mode);
  } else if (entry.error != 0 || entry.inode) {
    error = tree.Check(entry, (access != O_WRONLY ? R_OK : 0) | (access != O_RDONLY ? W_OK : 0));
  }
  return error != 0 ? error : OpenEntry(host, entry, flags);
}

int StatPath(VirtualHost& host, int directory, const char* path, long flags, struct stat* out) {
  if (out == nullptr) return -EFAULT;
  if (NamesDescriptor(path, flags)) {
    if (directory != AT_FDCWD) return StatDescriptor(host, directory, out);
    path = ".";
  }
  const PathEntry entry = host.files().Find(directory, path, LinksOf(flags));
  if (entry.error == 0) *out = entry.status();
  return entry.error;
}

// statfs(2). A given file, or one in memory, reports the file system that Linux usually has at its
// path.
int DescribeFileSystem(FileTree& tree, const PathEntry& entry, struct statfs* out) {
  constexpr long kConfigfs = 0x62656570;
  constexpr off_t kBlock = 4096;
  if (entry.error != 0) return entry.error;
  if (!entry.inode && !entry.is_given && !entry.real_path.empty())
    return statfs(entry.real_path.c_str(), out) == 0 ? 0 : -errno;
  *out = {};
  out->f_type = entry.path.starts_with("/sys/kernel/config") ? kConfigfs
                : entry.path.starts_with("/sys")             ? SYSFS_MAGIC
                : entry.path.starts_with("/proc")            ? PROC_SUPER_MAGIC
                                                             : TMPFS_MAGIC;
  out->f_bsize = out->f_frsize = kBlock;
  out->f_blocks = out->f_files = kMemoryFileSpace / kBlock;
  out->f_bfree = out->f_bavail = out->f_ffree =
      static_cast<fsblkcnt_t>(std::max<off_t>(kMemoryFileSpace - tree.used(), 0) / kBlock);
  out->f_namelen = NAME_MAX;
  return 0;
}

// Calls `change` with the status of the file. Through a descriptor, only a file in memory changes.
template <typename Change>
int ChangeInodeStatus(VirtualHost& host, int directory, const char* path, long flags,
                      Change change) {
  const auto apply = [&](Inode& inode) {
    change(inode.status);
    inode.status.st_ctim = host.files().Now();
  };
  if (NamesDescriptor(path, flags) && DirectoryPathOf(host, directory) == nullptr) {
    struct stat status = {};
    PlainFile* const file = host.descriptors().FindAs<PlainFile>(directory);
    if (file != nullptr && file->inode() != nullptr) apply(*file->inode());
    return StatDescriptor(host, directory, &status);
  }
  PathEntry entry =
      host.files().Find(directory, NamesDescriptor(path, flags) ? "." : path, LinksOf(flags));
  // The path may name a descriptor, because the C library's lchmod(3) uses /proc/self/fd/N.
  if (entry.descriptor >= 0)
    return ChangeInodeStatus(host, entry.descriptor, "", AT_EMPTY_PATH, change);
  if (entry.error == 0) apply(host.files().CopyToMemory(entry));
  return entry.error;
}

void SetTimes(struct stat& status, const timespec* times, timespec now) {
  for (const int i : {0, 1}) {
    if (times != nullptr && times[i].tv_nsec == UTIME_OMIT) continue;
    (i == 0 ? status.st_atim : status.st_mtim) =
        times == nullptr || times[i].tv_nsec == UTIME_NOW ? now : times[i];
  }
}

}  // namespace

std::optional<long> ServePathCall(VirtualHost& host, const RealSystemCall& given) {
  FileTree& tree = host.files();
  const RealSystemCall call = ToGeneralForm(given);
  const auto& a = call.arguments;
  const auto directory = static_cast<int>(a[0]);
  const char* const path = PointerIn(a[1]);
  // Resolves the path in argument `index`. It is relative to the directory in the previous
  // argument, or to the working directory if `index` is 0.
  const auto find = [&](size_t index, Links links) {
    return tree.Find(index == 0 ? AT_FDCWD : static_cast<int>(a[index - 1]), PointerIn(a[index]),
                     links);
  };
  using enum Links;
  switch (call.number) {
    case SYS_openat:
      return OpenPath(host, directory, path, static_cast<int>(a[2]), static_cast<mode_t>(a[3]));
    case SYS_newfstatat:
      return StatPath(host, directory, path, a[3], PointerIn<struct stat>(a[2]));
    case SYS_statx: {
      struct stat status = {};
      const int error = a[4] == 0 ? -EFAULT : StatPath(host, directory, path, a[2], &status);
      if (error == 0) *PointerIn<struct statx>(a[4]) = StatxOf(status);
      return error;
    }
    case SYS_statfs:
      return DescribeFileSystem(tree, find(0, kFollow), PointerIn<struct statfs>(a[1]));
    case SYS_fstatfs:
      if (host.descriptors().Find(directory) == nullptr) return std::nullopt;
      return DescribeFileSystem(
          tree, DirectoryPathOf(host, directory) ? tree.Find(directory, ".", kFollow) : PathEntry(),
          PointerIn<struct statfs>(a[1]));
    case SYS_faccessat2:
      return tree.Check(find(1, LinksOf(a[3])), static_cast<int>(a[2]));
    case SYS_readlinkat: {
      const PathEntry entry = find(1, kKeepLast);
      if (entry.error != 0 || !entry.Is(S_IFLNK)) return entry.error != 0 ? entry.error : -EINVAL;
      return tree.TargetOf(entry).copy(PointerIn(a[2]), static_cast<size_t>(a[3]));
    }
    case SYS_getxattr:
    case SYS_lgetxattr:
    case SYS_listxattr:
    case SYS_llistxattr: {
      const bool follows = call.number == SYS_getxattr || call.number == SYS_listxattr;
      const PathEntry entry = find(0, follows ? kFollow : kKeepLast);
      if (entry.error != 0 || entry.inode) return entry.error != 0 ? entry.error : -EOPNOTSUPP;
      const auto real = reinterpret_cast<long>(entry.real_path.c_str());
      return RealSystemCall{call.number, {real, a[1], a[2], a[3]}}.Make();
    }
    case SYS_mkdirat: {
      PathEntry entry = find(1, kKeepLast);
      return tree.Create(entry, S_IFDIR | (a[2] & ALLPERMS));
    }
    case SYS_mknodat: {
      PathEntry entry = find(1, kKeepLast);
      const auto mode = static_cast<mode_t>(a[2]);
      const int error = tree.Create(entry, (mode & S_IFMT) == 0 ? mode | S_IFREG : mode);
      if (error == 0) entry.inode->status.st_rdev = static_cast<uint32_t>(a[3]);
      return error;
    }
    case SYS_symlinkat: {
      PathEntry entry = find(2, kKeepLast);
      if (IsEmptyPath(PointerIn(a[0]))) return -ENOENT;
      if (const int error = tree.Create(entry, S_IFLNK | ACCESSPERMS)) return error;
      entry.inode->link_target = PointerIn(a[0]);
      entry.inode->status.st_size = std::ssize(entry.inode->link_target);
      return 0;
    }
    case SYS_linkat: {
      PathEntry from = find(1, (a[4] & AT_SYMLINK_FOLLOW) != 0 ? kFollow : kKeepLast);
      if (from.descriptor >= 0) {  // for example a file opened with O_TMPFILE
        PlainFile* const file = host.descriptors().FindAs<PlainFile>(from.descriptor);
        if (file == nullptr || file->inode() == nullptr) host.NeedWorld("a link to an open file");
        from.inode = file->inode()->shared_from_this();
      }
      return tree.Link(from, find(3, kKeepLast));
    }
    case SYS_unlinkat:
      return tree.Remove(find(1, kKeepLast), (a[2] & AT_REMOVEDIR) != 0);
    case SYS_renameat2: {
      PathEntry from = find(1, kKeepLast);
      const PathEntry to = find(3, kKeepLast);
      const auto how = static_cast<unsigned>(a[4]);
      if ((how & ~RENAME_NOREPLACE) != 0) return -EINVAL;  // as in some file systems
      return how != 0 && from.error == 0 && to.error == 0 ? -EEXIST : tree.Rename(from, to);
    }
    case SYS_truncate: {
      PathEntry entry = find(0, kFollow);
      if (const int error = tree.Check(entry, W_OK)) return error;
      if (!entry.Is(S_IFREG)) return entry.Is(S_IFDIR) ? -EISDIR : -EINVAL;
      return tree.Truncate(tree.CopyToMemory(entry), a[1]);
    }
    case SYS_fchmodat:
      return ChangeInodeStatus(host, directory, path, a[3], [&](struct stat& status) {
        status.st_mode = (status.st_mode & S_IFMT) | (a[2] & ALLPERMS);
      });
    case SYS_fchownat:
      return ChangeInodeStatus(host, directory, path, a[4], [&](struct stat& status) {
        if (static_cast<int>(a[2]) != -1) status.st_uid = static_cast<uid_t>(a[2]);
        if (static_cast<int>(a[3]) != -1) status.st_gid = static_cast<gid_t>(a[3]);
      });
    case SYS_utimensat:
      return ChangeInodeStatus(host, directory, path, a[3], [&](struct stat& status) {
        SetTimes(status, PointerIn<timespec>(a[2]), tree.Now());
      });
    case SYS_chdir:
      return tree.ChangeDirectory(find(0, kFollow));
    case SYS_fchdir:
      return tree.ChangeDirectory(tree.Find(directory, ".", kFollow));
    case SYS_chroot: {  // only chroot("/") is simulated, which changes nothing
      const PathEntry entry = find(0, kFollow);
      return entry.error != 0 || entry.path.empty() ? entry.error : host.NeedWorld("chroot");
    }
    case SYS_getcwd: {
      const PathEntry& entry = tree.working_directory();
      const std::string text = entry.path.empty() ? "/" : entry.path;
      if (entry.error != 0) return entry.error;
      if (text.size() >= static_cast<size_t>(a[1])) return -ERANGE;
      std::memcpy(PointerIn(a[0]), text.c_str(), text.size() + 1);
      return text.size() + 1;
    }
    case SYS_umask:
      return std::exchange(tree.umask, a[0] & ACCESSPERMS);
    default:
      return std::nullopt;
  }
}

}  // namespace host
}  // namespace cmapsim
