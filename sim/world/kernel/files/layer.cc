#include "sim/world/kernel/files/layer.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "sim/world/kernel/files/copies.h"
#include "sim/world/kernel/files/syncs.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr mode_t kRights = 07777;
// This mode marks a copied directory that could not get its original's owner. Permissions are then
// checked on the machine's directory. Linux ignores the set-user-ID bit of directories.
constexpr mode_t kForeign = S_ISUID | S_IRWXU;

bool IsForeign(const struct stat& status) {
  return S_ISDIR(status.st_mode) && (status.st_mode & kRights) == kForeign;
}

// A path in a layer (`upper`), whose suffix is the same path on the machine (`lower`).
class Pair {
 public:
  Pair(const Mount& mount, int node, std::string_view path)
      : name_(RootOf(mount, node).view()), root_(name_.size()) {
    name_ << path;
  }
  explicit Pair(const FileEntry& entry) : Pair(*entry.mount, Me().node, entry.path.view()) {}

  [[nodiscard]] const char* upper() const { return name_.c_str(); }
  [[nodiscard]] const char* lower() const { return is_root() ? "/" : name_.c_str() + root_; }
  [[nodiscard]] bool is_root() const { return name_.size() == root_; }

  template <typename Work>
  auto InChild(std::string_view name, Work work) {
    const size_t size = name_.size();
    name_ << "/" << name;
    const auto result = work();
    name_.Cut(size);
    return result;
  }
  template <typename Work>
  auto InParent(Work work) {
    const size_t size = name_.size();
    const size_t slash = name_.view().rfind('/');
    name_.Cut(slash);
    const auto result = work();
    name_.data()[slash] = '/';
    name_.Cut(size);
    return result;
  }

 private:
  Path name_;
  size_t root_;
};

bool Exists(const char* name) {
  struct stat status = {};
  return Syscall(SYS_lstat, name, &status) == 0;
}

long Access(const char* name, int mode) {
  long error = Syscall(SYS_faccessat2, AT_FDCWD, name, mode, AT_EACCESS);
  if (error == -ENOSYS) error = Syscall(SYS_access, name, mode);
  return error == -EROFS ? 0 : error;  // the layer is writable even if the machine's file is not
}

// Lets `make` create a file in a directory that its owner may not write to.
template <typename Make>
long RetryWithParentWritable(Pair& pair, Make make) {
  const long result = make();
  if (result != -EACCES || pair.is_root()) return result;
  struct stat status = {};
  const auto set_mode = [&](mode_t mode) {
    return pair.InParent([&] { return Syscall(SYS_chmod, pair.upper(), mode & kRights); });
  };
  pair.InParent([&] { return Syscall(SYS_stat, pair.upper(), &status); });
  if (set_mode(status.st_mode | S_IRWXU) != 0) return result;
  const long again = make();
  set_mode(status.st_mode);
  return again;
}

long MakeWhiteout(Pair& pair) {
  return RetryWithParentWritable(pair,
                                 [&] { return Syscall(SYS_symlink, kWhiteout, pair.upper()); });
}

// Copies the owner and the mode. Returns whether the copy has the original's owner.
bool CopyAttributes(const struct stat& status, const char* to) {
  const bool same_owner = Syscall(SYS_lchown, to, status.st_uid, status.st_gid) == 0 ||
                          status.st_uid == Syscall(SYS_geteuid);
  // Simulated users have root's access to files, so the real user must always have access.
  const mode_t more = !TheConfig().simulates_users ? 0
                      : S_ISDIR(status.st_mode)    ? S_IRWXU
                                                   : S_IRUSR | S_IWUSR;
  const mode_t mode = same_owner ? status.st_mode : status.st_mode & ~(S_ISUID | S_ISGID);
  if (!S_ISLNK(status.st_mode)) Syscall(SYS_chmod, to, (mode | more) & kRights);
  return same_owner;
}

// `is_own`: the caller may write there, whoever owns the machine's directory.
long MakeDirectory(Pair& pair, bool is_own = false) {
  constexpr mode_t kUsual = 0755;
  const auto make = [&] { return Syscall(SYS_mkdir, pair.upper(), kUsual); };
  long error = RetryWithParentWritable(pair, make);
  if (error == -ENOENT && !pair.is_root()) {
    error = pair.InParent([&] { return MakeDirectory(pair); });
    if (error == 0) error = RetryWithParentWritable(pair, make);
  }
  if (error != 0) return error == -EEXIST ? 0 : error;
  struct stat status = {};
  if (Syscall(SYS_stat, pair.lower(), &status) != 0)
    return Syscall(SYS_chmod, pair.upper(), kUsual);
  if (!CopyAttributes(status, pair.upper()) && !is_own) Syscall(SYS_chmod, pair.upper(), kForeign);
  return 0;
}

long CopyRegular(Pair& pair, bool with_data) {
  // A file whose text the world generates, such as /etc/hosts, is copied with that text.
  long from = with_data ? OpenGeneratedFile(pair.lower()) : 0;
  if (with_data && from == 0) from = Syscall(SYS_open, pair.lower(), O_RDONLY | O_CLOEXEC);
  if (from < 0) return from;
  const long to = RetryWithParentWritable(pair, [&] {
    return Syscall(SYS_open, pair.upper(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  });
  const long error = to < 0 ? to : with_data ? CopyData(from, to) : 0;
  if (with_data) Syscall(SYS_close, from);
  if (to < 0) return to;
  error == 0 ? NoteSynced(to) : void(Syscall(SYS_unlink, pair.upper()));
  Syscall(SYS_close, to);
  return error;
}

long CopyLink(Pair& pair) {
  Path target;
  const long size = Syscall(SYS_readlink, pair.lower(), target.data(), sizeof target / 2);
  if (size < 0) return size;
  target.Cut(static_cast<size_t>(size));
  return RetryWithParentWritable(
      pair, [&] { return Syscall(SYS_symlink, target.c_str(), pair.upper()); });
}

long CopyOne(Pair& pair, const struct stat& status, Copy copy) {
  if (S_ISDIR(status.st_mode)) return MakeDirectory(pair);
  if (S_ISCHR(status.st_mode) || S_ISBLK(status.st_mode)) return -EPERM;
  const auto make_special = [&] { return Syscall(SYS_mknod, pair.upper(), status.st_mode, 0); };
  const long error = S_ISREG(status.st_mode)   ? CopyRegular(pair, copy != Copy::kWithoutData)
                     : S_ISLNK(status.st_mode) ? CopyLink(pair)
                                               : RetryWithParentWritable(pair, make_special);
  if (error != 0) return error;
  CopyAttributes(status, pair.upper());
  NoteCopy(pair.upper(), status);
  const std::array<timespec, 2> times = {status.st_atim, status.st_mtim};
  Syscall(SYS_utimensat, AT_FDCWD, pair.upper(), times.data(), AT_SYMLINK_NOFOLLOW);
  return 0;
}

// The parent directory must already be in the layer.
long CopyUpIfMissing(Pair& pair, Copy copy) {
  struct stat status = {};
  if (Syscall(SYS_lstat, pair.upper(), &status) != 0) {
    long error = Syscall(SYS_lstat, pair.lower(), &status);
    if (error == 0) error = CopyOne(pair, status, copy);
    if (error != 0) return error;
  }
  if (copy != Copy::kWithTree || !S_ISDIR(status.st_mode) || IsOpaque(pair.upper())) return 0;
  long error = 0;
  ForEachEntry(pair.lower(), [&](const dirent64& entry) {
    if (error == 0) error = pair.InChild(entry.d_name, [&] { return CopyUpIfMissing(pair, copy); });
  });
  return error;
}

bool AddWhiteoutsBelow(Pair& pair) {
  ForEachEntry(pair.lower(), [&](const dirent64& entry) {
    pair.InChild(entry.d_name, [&] {
      struct stat status = {};
      if (Syscall(SYS_lstat, pair.upper(), &status) != 0) return MakeWhiteout(pair) == 0;
      return S_ISDIR(status.st_mode) && AddWhiteoutsBelow(pair);
    });
  });
  return true;
}

// Tells the user of a failed copy-up, or gives up if /dev/shm is full. Returns `error`.
long ReportIfCopyUpFailed(const FileEntry& entry, long error) {
  if (error == 0 || error == -EMFILE) return error;
  Path note(error == -ENOSPC ? "insufficient system resources: no space in /dev/shm for a copy of "
                             : "told a change to ");
  note << entry.path.view();
  if (error == -ENOSPC)
    GiveUp((note << "; enlarge /dev/shm, or pass the file's directory to --writable").view());
  note << " failed, because the file could not be copied to the run's overlay\n";
  TheProgram().Note(note.view());
  return error;
}

void RedirectToLayer(FileEntry& entry, bool changes) {
  TheSnapshot().used_directories |= kUsedOtherDirectories;
  TheFiles().changed_layer |= changes;
  if (struct stat status; changes && TheFiles().device == 0 &&
                          Syscall(SYS_stat, DirectoryOfWorld().c_str(), &status) == 0)
    TheFiles().device = status.st_dev;
  const bool has_slash = std::string_view(entry.name).ends_with('/');
  entry.scratch = NameInLayer(entry);
  entry.name = (has_slash ? entry.scratch << "/" : entry.scratch).c_str();
}

}  // namespace

Path NameInLayer(const FileEntry& entry) { return Path(Pair(entry).upper()); }

bool IsWhiteout(const char* name) {
  std::array<char, sizeof kWhiteout> target;
  const long size = Syscall(SYS_readlink, name, target.data(), target.size());
  return size > 0 && std::string_view(target.data(), static_cast<size_t>(size)) == kWhiteout;
}

bool IsOpaque(const char* directory) {
  return TheFiles().has_opaque && IsWhiteout((Path(directory) << kOpaque).c_str());
}

void MakeOpaque(FileEntry& entry) {
  constexpr int kMostEntries = 1024;
  constexpr off_t kMostBytes = 8 << 20;
  Pair pair(entry);
  if (IsOpaque(pair.upper())) return;
  int entries = 0;
  struct stat status = {};
  off_t bytes = 0;
  ForEachEntry(pair.lower(), [&](const dirent64& one) {
    if (++entries > kMostEntries) return;
    pair.InChild(one.d_name, [&] { return Syscall(SYS_lstat, pair.lower(), &status); });
    bytes += status.st_size;
  });
  if (entries == 0 || entries > kMostEntries || bytes > kMostBytes) return;
  bool has_all = true;
  ForEachEntry(pair.lower(), [&](const dirent64& one) {
    has_all &=
        pair.InChild(one.d_name, [&] { return CopyUpIfMissing(pair, Copy::kWithData); }) == 0;
  });
  RedirectToLayer(entry, /*changes=*/true);
  if (!has_all) return;
  TheFiles().has_opaque = true;
  pair.InChild(kOpaque.substr(1), [&] { return MakeWhiteout(pair); });
}

long CopyData(long from, long to) {
  const long size = Syscall(SYS_lseek, from, 0, SEEK_END);
  Syscall(SYS_ftruncate, to, 0);
  for (long at = 0; (at = Syscall(SYS_lseek, from, at, SEEK_DATA)) >= 0;) {
    const long end = Syscall(SYS_lseek, from, at, SEEK_HOLE);
    Syscall(SYS_lseek, to, at, SEEK_SET);
    while (at < end) {
      const long copied = Syscall(SYS_sendfile, to, from, &at, end - at);
      if (copied <= 0) return copied;
    }
  }
  return Syscall(SYS_ftruncate, to, size);
}

void MakeDirectoriesOf(int node) {
  // From the last row on, so that each directory comes before those in it.
  for (size_t i = kMostMounts; i-- > 0;) {
    const Mount& mount = TheConfig().mounts[i];
    if (!mount.is_own() && mount.kind != Mount::kSharedLayer) continue;
    Pair pair(mount, node, mount.path.view());
    static_cast<void>(MakeDirectory(pair, mount.is_own()));
    if (mount.kind != Mount::kSharedLayer || Exists(pair.lower())) continue;
    // The machine lacks this mount point, so the node's layer needs it for listings of its parent.
    Pair of_node({Mount::kLayer, {}, {}}, node, mount.path.view());
    static_cast<void>(MakeDirectory(of_node));
  }
}

void PrepareForOtherUsers() {
  const auto copy_up = [](const char* name) {
    FileEntry entry;
    struct stat status = {};
    if (Resolve(AT_FDCWD, name, /*follows=*/true, entry) != 0 || !entry.is_layered() ||
        entry.place != FileEntry::kMachine)
      return;
    const bool is_for_others = Syscall(SYS_stat, entry.name, &status) == 0 &&
                               S_ISDIR(status.st_mode) &&
                               (status.st_uid != 0 || (status.st_mode & (S_IWGRP | S_IWOTH)) != 0);
    if (is_for_others) static_cast<void>(CopyUp(entry, Copy::kWithoutData));
  };
  const auto is_layer = [](const Mount& mount) { return mount.is_layer(); };
  if (Syscall(SYS_geteuid) != 0 || std::ranges::none_of(TheConfig().mounts, is_layer)) return;
  copy_up(".");
  for (const char* const parent : {"/", "/home", "/srv", "/var", "/var/lib", "/var/log"}) {
    ForEachEntry(parent, [&](const dirent64& entry) {
      if (entry.d_type == DT_DIR) copy_up((Path(parent) << "/" << entry.d_name).c_str());
    });
  }
}

long CheckAccess(const FileEntry& entry, int mode) {
  if (!entry.exists()) return -ENOENT;
  if (TheConfig().simulates_users) mode &= ~W_OK;
  const Pair pair(entry);
  struct stat status = {};
  const bool is_machines =
      entry.place == FileEntry::kMachine ||
      (Syscall(SYS_stat, pair.upper(), &status) == 0 && IsForeign(status) && Exists(pair.lower()));
  return Access(is_machines ? pair.lower() : pair.upper(), mode);
}

long CopyUp(FileEntry& entry, Copy copy) {
  Pair pair(entry);
  long error = pair.is_root() || entry.place == FileEntry::kWorld
                   ? 0
                   : pair.InParent([&] { return MakeDirectory(pair); });
  if (error == 0) error = CopyUpIfMissing(pair, copy);
  if (error != 0) return ReportIfCopyUpFailed(entry, error);
  struct stat status = {};
  Syscall(SYS_lstat, pair.upper(), &status);
  RedirectToLayer(entry, !S_ISDIR(status.st_mode) || copy != Copy::kWithoutData);
  entry.place = FileEntry::kWorld;
  return 0;
}

long BeginChange(FileEntry& entry) {
  Pair pair(entry);
  if (pair.is_root() || (entry.exists() && entry.path.view() == entry.mount->path.view()))
    return -EBUSY;
  const long error = pair.InParent([&]() -> long {
    struct stat status = {};
    const bool is_there = Syscall(SYS_stat, pair.upper(), &status) == 0;
    const bool asks_machine = !is_there || (IsForeign(status) && Exists(pair.lower()));
    const int mode = TheConfig().simulates_users ? X_OK : W_OK | X_OK;
    if (const long refused = Access(asks_machine ? pair.lower() : pair.upper(), mode))
      return refused;
    return is_there ? 0 : ReportIfCopyUpFailed(entry, MakeDirectory(pair));
  });
  if (error == 0) RedirectToLayer(entry, /*changes=*/true);
  return error;
}

long BeginCreation(FileEntry& entry) {
  if (entry.exists()) return -EEXIST;
  if (const long error = BeginChange(entry); error != 0) return error;
  if (entry.place == FileEntry::kRemoved) Syscall(SYS_unlink, Pair(entry).upper());
  return 0;
}

void EndCreation(FileEntry& entry, long result) {
  if (result < 0 && entry.place == FileEntry::kRemoved) AddWhiteout(entry);
}

void AddWhiteout(const FileEntry& entry) {
  Pair pair(entry);
  if (Exists(pair.lower()) && !pair.InParent([&] { return IsOpaque(pair.upper()); }))
    MakeWhiteout(pair);
}

void HideMachineFilesBelow(const FileEntry& entry) {
  Pair pair(entry);
  struct stat status = {};
  if (Syscall(SYS_lstat, pair.upper(), &status) == 0 && S_ISDIR(status.st_mode))
    AddWhiteoutsBelow(pair);
}

long EmptyDirectory(const FileEntry& entry) {
  Pair pair(entry);
  bool is_empty = true;
  for (const char* const directory : {pair.upper(), pair.lower()}) {
    if (directory != pair.upper() && IsOpaque(pair.upper())) break;
    ForEachEntry(directory, [&](const dirent64& one) {
      is_empty = is_empty && pair.InChild(one.d_name, [&] { return IsWhiteout(pair.upper()); });
    });
  }
  if (!is_empty) return -ENOTEMPTY;
  ForEachEntry(pair.upper(), [&](const dirent64& one) {
    pair.InChild(one.d_name, [&] {
      return RetryWithParentWritable(pair, [&] { return Syscall(SYS_unlink, pair.upper()); });
    });
  });
  return 0;
}

void MergeStatus(const FileEntry& entry, struct stat& status) {
  struct stat machines = {};
  if (!S_ISDIR(status.st_mode) || Syscall(SYS_lstat, Pair(entry).lower(), &machines) != 0 ||
      !S_ISDIR(machines.st_mode))
    return MergeIdentity(entry, status);
  status.st_dev = machines.st_dev;
  status.st_ino = machines.st_ino;
  status.st_nlink = 1;  // as in overlayfs: the number of subdirectories is unknown
  if (!IsForeign(status)) return;
  status.st_mode = machines.st_mode;
  status.st_uid = machines.st_uid;
  status.st_gid = machines.st_gid;
}

}  // namespace kernel
}  // namespace cmapsim
