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

// Opens /proc/self/fd/N of a file without a path.
int Reopen(VirtualHost& host, const PathEntry& entry, int flags) {
  const int fd = entry.descriptor;
  if (entry.Is(S_IFSOCK)) return -ENXIO;
  // A new descriptor of a pipe differs from a duplicate only in these flags. They do not matter for
  // standard output, which never blocks.
  const int compared = host.descriptors().FindAs<PlainFile>(fd) ? 0 : O_ACCMODE | O_NONBLOCK;
  if (entry.Is(S_IFIFO) && host.descriptors().Find(fd) != nullptr &&
      (ControlFile(host, fd, F_GETFL, 0) & compared) == (flags & compared))
    return Duplicate(host, fd, 0, flags);
  const std::string path = PathOfDescriptor(RealDescriptorOf(host, fd));
  const bool is_memfd =
      entry.status().st_nlink == 0 && Real().fcntl(RealDescriptorOf(host, fd), F_GET_SEALS) >= 0;
  if (!entry.Is(S_IFREG) || (!is_memfd && (flags & (O_ACCMODE | O_TRUNC)) != 0))
    host.NeedWorld("reopening a descriptor through /proc/self/fd");
  const int real = Real().openat(AT_FDCWD, path.c_str(), flags & ~O_CREAT);
  return AdoptRealDescriptor(host, real < 0 ? -errno : real, flags);
}

int OpenEntry(VirtualHost& host, PathEntry& entry, int flags) {
  const auto add = [&](std::unique_ptr<PlainFile> file) {
    return host.descriptors().Add(host.descriptors().Keep(std::move(file)), 0, flags);
  };
  if (entry.descriptor >= 0) return Reopen(host, entry, flags);
  if ((flags & O_PATH) != 0) return add(std::make_unique<NamedFile>(host, flags, entry));
  if (entry.Is(S_IFDIR)) return add(std::make_unique<ListedDirectory>(host, flags, entry));
  // Opening /dev/tty fails, because the program has no terminal.
  if (entry.Is(S_IFSOCK) || entry.path == "/dev/tty") return -ENXIO;
  if (!entry.Is(S_IFREG)) return add(OpenDevice(host, flags, entry));
  if (!entry.inode && (flags & (O_ACCMODE | O_TRUNC)) == 0) {
    const int reading = flags & (O_CLOEXEC | O_NONBLOCK | O_APPEND | O_SYNC | O_NOFOLLOW);
    const int real = Real().openat(AT_FDCWD, entry.real_path.c_str(), reading);
    if (real < 0) return -errno;
    host.files().really_opened.try_emplace(IdOf(entry.real_status), entry);
    return AdoptRealDescriptor(host, real, flags);
  }
  Inode& inode = host.files().CopyToMemory(entry);
  if ((flags & O_TRUNC) != 0) host.files().Truncate(inode, 0);
  return add(std::make_unique<MemoryFile>(host, flags, entry));
}

// The errors of opening an existing file.
int CheckOpening(const FileTree& tree, const PathEntry& entry, int flags) {
  const bool writes = (flags & (O_ACCMODE | O_TRUNC)) != 0;
  if (entry.error != 0) return entry.error;
  if ((flags & O_DIRECTORY) != 0 && !entry.Is(S_IFDIR)) return -ENOTDIR;
  if ((flags & O_PATH) != 0) return 0;
  if (entry.Is(S_IFLNK)) return -ELOOP;
  if ((flags & O_TMPFILE) == O_TMPFILE) return tree.Check(entry, W_OK | X_OK);
  if (entry.Is(S_IFDIR) && (writes || (flags & O_CREAT) != 0)) return -EISDIR;
  if (!entry.inode) return 0;
  return tree.Check(entry, ((flags & O_ACCMODE) != O_WRONLY ? R_OK : 0) | (writes ? W_OK : 0));
}

int OpenPath(VirtualHost& host, int directory, const char* path, int flags, mode_t mode) {
  FileTree& tree = host.files();
  if ((flags & O_PATH) != 0) flags &= O_PATH | O_CLOEXEC | O_DIRECTORY | O_NOFOLLOW;
  const int access = flags & O_ACCMODE;
  const bool is_nameless = (flags & O_TMPFILE) == O_TMPFILE;
  if (is_nameless && access == O_RDONLY) return -EINVAL;
  if ((flags & O_CREAT) != 0 && !IsEmptyPath(path) && std::string_view(path).ends_with('/')) {
    const PathEntry named = tree.FindName(directory, path);
    return named.error != 0 && !named.is_free ? named.error : -EISDIR;
  }
  const bool is_exclusive = (flags & O_CREAT) != 0 && (flags & O_EXCL) != 0;
  const bool keeps_link = is_exclusive || (flags & O_NOFOLLOW) != 0;
  PathEntry entry = tree.Find(directory, path, keeps_link ? Links::kKeepLast : Links::kFollow);
  mode = S_IFREG | (mode & ALLPERMS);
  // In configfs and cgroupfs, the kernel fills a new directory with files. So a program may open
  // any name there for writing, even without O_CREAT.
  const bool is_attribute = entry.is_free && entry.IsBelow("/sys") && entry.directory &&
                            entry.directory->is_new && access != O_RDONLY;
  const bool creates = is_exclusive || (entry.is_free && (flags & O_CREAT) != 0);
  const int error = is_attribute ? tree.Create(entry, S_IFREG | 0644)
                    : creates    ? tree.Create(entry, mode)
                                 : CheckOpening(tree, entry, flags);
  if (error != 0) return error;
  if (is_nameless) {
    entry.inode = tree.MakeInode(mode);
    if (!entry.inode) return -ENOSPC;
    entry.inode->awaits_name = (flags & O_EXCL) == 0;
  }
  return OpenEntry(host, entry, flags);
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
  const bool is_in_memory = entry.inode && (entry.inode->is_new || !entry.Is(S_IFDIR));
  if (!is_in_memory && !entry.is_given && !entry.real_path.empty())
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

// Finds what a path names, or with AT_EMPTY_PATH what a descriptor does.
PathEntry FindPathOrDescriptor(VirtualHost& host, int directory, const char* path, long flags) {
  if (!NamesDescriptor(path, flags)) return host.files().Find(directory, path, LinksOf(flags));
  if (directory == AT_FDCWD) return host.files().working_directory();
  if (const PathEntry* const entry = EntryOfDescriptor(host, directory)) return *entry;
  PathEntry entry;
  entry.descriptor = directory;
  entry.error = StatDescriptor(host, directory, &entry.real_status);
  return entry;
}

// Calls `change` with the inode of the file.
template <typename Change>
int ChangeInode(VirtualHost& host, int directory, const char* path, long flags, Change change) {
  PathEntry entry = FindPathOrDescriptor(host, directory, path, flags);
  if (entry.error != 0) return entry.error;
  Inode& inode = host.files().CopyToMemory(entry);
  change(inode);
  inode.status.st_ctim = host.files().Now();
  return 0;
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
  const auto find_name = [&](size_t index) {
    return tree.FindName(static_cast<int>(a[index - 1]), PointerIn(a[index]));
  };
  const bool takes_descriptor = given.number == SYS_fchmod || given.number == SYS_fchown ||
                                (given.number == SYS_utimensat && given.arguments[1] == 0);
  if (takes_descriptor && !IsUsable(host, directory)) return -EBADF;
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
    case SYS_fstatfs: {
      if (host.descriptors().Find(directory) == nullptr) return std::nullopt;
      const PathEntry* const entry = EntryOfDescriptor(host, directory);
      return DescribeFileSystem(tree, entry ? *entry : PathEntry(), PointerIn<struct statfs>(a[1]));
    }
    case SYS_faccessat2:
      if ((a[2] & ~(R_OK | W_OK | X_OK)) != 0) return -EINVAL;
      return tree.Check(FindPathOrDescriptor(host, directory, path, a[3]), static_cast<int>(a[2]));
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
      PathEntry entry = find_name(1);
      return tree.Create(entry, S_IFDIR | (a[2] & (ACCESSPERMS | S_ISVTX)));
    }
    case SYS_mknodat: {
      PathEntry entry = find_name(1);
      const auto mode = static_cast<mode_t>(a[2]);
      const int error = tree.Create(entry, (mode & S_IFMT) == 0 ? mode | S_IFREG : mode);
      if (error == 0) entry.inode->status.st_rdev = static_cast<uint32_t>(a[3]);
      return error;
    }
    case SYS_symlinkat: {
      PathEntry entry = find_name(2);
      if (IsEmptyPath(PointerIn(a[0]))) return -ENOENT;
      if (const int error = tree.Create(entry, S_IFLNK | ACCESSPERMS)) return error;
      entry.inode->link_target = PointerIn(a[0]);
      entry.inode->status.st_size = std::ssize(entry.inode->link_target);
      return 0;
    }
    case SYS_linkat: {
      const long flags = (a[4] & AT_SYMLINK_FOLLOW) != 0 ? a[4] : a[4] | AT_SYMLINK_NOFOLLOW;
      PathEntry from = FindPathOrDescriptor(host, directory, path, flags);
      return tree.Link(from, find_name(3));
    }
    case SYS_unlinkat:
      return tree.Remove(find_name(1), (a[2] & AT_REMOVEDIR) != 0);
    case SYS_renameat2: {
      PathEntry from = find_name(1);
      const PathEntry to = find_name(3);
      const auto how = static_cast<unsigned>(a[4]);
      if ((how & ~RENAME_NOREPLACE) != 0) host.NeedWorld("renameat2 with these flags");
      const bool has_source = from.error == 0 || (from.is_free && to.end >= PathEnd::kDot);
      return how != 0 && has_source && from.end < PathEnd::kDot && to.error == 0
                 ? -EEXIST
                 : tree.Rename(from, to);
    }
    case SYS_truncate: {
      PathEntry entry = find(0, kFollow);
      if (entry.error == 0 && !entry.Is(S_IFREG)) return entry.Is(S_IFDIR) ? -EISDIR : -EINVAL;
      if (const int error = tree.Check(entry, W_OK)) return error;
      return tree.Truncate(tree.CopyToMemory(entry), a[1]);
    }
    case SYS_fchmodat:
      // A daemon sets the mode of a socket before bind(2), whose file then gets it.
      if (VirtualFile* const file = host.descriptors().Find(directory);
          takes_descriptor && file != nullptr && file->IsSocket()) {
        static_cast<ServiceSocket*>(file)->permissions = a[2] & ALLPERMS;
        return 0;
      }
      if (FindPathOrDescriptor(host, directory, path, a[3]).Is(S_IFLNK)) return -EOPNOTSUPP;
      return ChangeInode(host, directory, path, a[3], [&](Inode& inode) {
        inode.status.st_mode = (inode.status.st_mode & S_IFMT) | (a[2] & ALLPERMS);
        inode.has_own_mode = true;
      });
    case SYS_fchownat:
      return ChangeInode(host, directory, path, a[4], [&](Inode& inode) {
        struct stat& status = inode.status;
        if (static_cast<int>(a[2]) != -1) status.st_uid = static_cast<uid_t>(a[2]);
        if (static_cast<int>(a[3]) != -1) status.st_gid = static_cast<gid_t>(a[3]);
        if (!S_ISDIR(status.st_mode))
          status.st_mode &= (status.st_mode & S_IXGRP) != 0 ? ~(S_ISUID | S_ISGID) : ~S_ISUID;
      });
    case SYS_utimensat:
      return ChangeInode(host, directory, path, a[3], [&](Inode& inode) {
        SetTimes(inode.status, PointerIn<timespec>(a[2]), tree.Now());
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
      if (entry.error != 0 || (entry.inode && entry.status().st_nlink == 0)) return -ENOENT;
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
