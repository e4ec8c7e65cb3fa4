// Calls that create, rename or remove files, or change more than their data.
#include "sim/world/kernel/files/changes.h"

#include <linux/fs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/files/copies.h"
#include "sim/world/kernel/files/file_times.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/files/reactions.h"
#include "sim/world/kernel/files/syncs.h"
#include "sim/world/kernel/shared/mounts.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The argument with the call's first name, or with its descriptor.
int FirstName(long number) {
  constexpr auto kAfterDirectory = std::to_array<long>(
      {SYS_mkdirat, SYS_mknodat, SYS_unlinkat, SYS_fchmodat, SYS_fchownat, SYS_futimesat,
       SYS_utimensat, SYS_renameat, SYS_renameat2, SYS_linkat, SYS_symlink});
  return number == SYS_symlinkat ? 2 : std::ranges::count(kAfterDirectory, number) != 0 ? 1 : 0;
}

// Passes the call to Linux with its entries' current names, which a copy-up may have changed.
long PassWithNames(Call& call, int count = 1) {
  const int first = FirstName(call.number);
  call.arguments[first] = reinterpret_cast<uint64_t>(call.files[0].name);
  if (count == 2) call.arguments[2 * first + 1] = reinterpret_cast<uint64_t>(call.files[1].name);
  return call.Pass();
}

// All zeros if there is no such file.
struct stat StatusOf(const FileEntry& entry) {
  struct stat status = {};
  const Path name = entry.place == FileEntry::kWorld ? NameInLayer(entry) : entry.path;
  if (entry.exists()) Syscall(SYS_lstat, name.size() == 0 ? "/" : name.c_str(), &status);
  if (entry.place == FileEntry::kWorld && S_ISDIR(status.st_mode)) MergeStatus(entry, status);
  return status;
}

bool Owns(const struct stat& status) {
  const long user = Syscall(SYS_geteuid);
  return TheConfig().simulates_users || user == 0 || status.st_uid == user;
}

bool IsMachineFile(const FileEntry& entry) {
  return entry.mount == nullptr || (!entry.is_layered() && !entry.mount->is_own());
}

// As BeginChange, but in a sticky directory such as /tmp only an owner may remove a file.
long BeginRemoval(FileEntry& entry, const struct stat& status) {
  struct stat directory = {};
  const std::string_view path = entry.path.view();
  Syscall(SYS_stat, Path(path.substr(0, path.rfind('/') + 1)).c_str(), &directory);
  if ((directory.st_mode & S_ISVTX) != 0 && !Owns(directory) && !Owns(status)) return -EPERM;
  return BeginChange(entry);
}

// Makes space in the layer for a file that is renamed to this entry.
long BeginReplacement(FileEntry& target, bool by_directory) {
  if (!target.exists()) return BeginCreation(target);
  const struct stat status = StatusOf(target);
  if (S_ISDIR(status.st_mode) != by_directory) return by_directory ? -ENOTDIR : -EISDIR;
  const long error = BeginRemoval(target, status);
  return error == 0 && by_directory ? EmptyDirectory(target) : error;
}

long RenameInLayer(Call& call, int flags) {
  FileEntry& source = call.files[0];
  FileEntry& target = call.files[1];
  const bool exchanges = (flags & RENAME_EXCHANGE) != 0;
  if (!source.exists() || (exchanges && !target.exists())) return -ENOENT;
  if ((flags & RENAME_NOREPLACE) != 0 && target.exists()) return -EEXIST;
  if (source.path.view() == target.path.view()) return 0;
  if (IsBelow(target.path.view(), source.path.view()) || (flags & RENAME_WHITEOUT) != 0)
    return -EINVAL;
  const struct stat status = StatusOf(source);
  const auto prepare = [](FileEntry& entry) {
    const long error = entry.is_layered() ? BeginRemoval(entry, StatusOf(entry)) : 0;
    return error == 0 && entry.is_layered() ? CopyUp(entry, Copy::kWithTree) : error;
  };
  long result = prepare(source);
  if (result == 0 && target.is_layered())
    result = exchanges ? prepare(target) : BeginReplacement(target, S_ISDIR(status.st_mode));
  if (result != 0) return result;
  result = PassWithNames(call, 2);
  if (target.is_layered()) {
    EndCreation(target, result);
    HideMachineFilesBelow(target);
  }
  if (result == 0 && source.is_layered())
    exchanges ? HideMachineFilesBelow(source) : AddWhiteout(source);
  return result;
}

bool SetsTimes(const Call& call) {
  return call.number == SYS_utime || call.number == SYS_utimes || call.number == SYS_futimesat ||
         call.number == SYS_utimensat;
}

// Passes a call of ChangeFile to Linux, and dates the change. `name`: null for a descriptor.
long PassAndUpdateTimes(const Call& call, const char* name = nullptr) {
  const long result = call.Pass();
  if (result != 0 || call.files[0].is_ring) return result;
  NoteChangeOfMachine(call.files[0]);
  const int first = FirstName(call.number);
  struct stat status = {};
  Syscall(SYS_newfstatat, name == nullptr ? call.Int(0) : call.DirectoryOf(first),
          name == nullptr ? "" : name, &status,
          AT_EMPTY_PATH | (FollowsLink(call, first) ? 0 : AT_SYMLINK_NOFOLLOW));
  if (!SetsTimes(call)) {
    NoteFileEvent(status, call.number == SYS_truncate ? FileEvent::kWritten : FileEvent::kChanged);
    return 0;
  }
  // Only utimensat knows UTIME_NOW and UTIME_OMIT; the older calls always set both times.
  constexpr std::array<timespec, 2> kBothGiven = {};
  const timespec* const times = call.Pointer<timespec>(first + 1);
  NoteSetTimes(status,
               times == nullptr || call.number == SYS_utimensat ? times : kBothGiven.data());
  return 0;
}

// Whether write permission is enough for this change. Other changes are for the file's owner.
bool IsWritePermissionEnough(const Call& call) {
  if (SetsTimes(call)) return call.arguments[FirstName(call.number) + 1] == 0;
  constexpr auto kOfData =
      std::to_array<long>({SYS_truncate, SYS_setxattr, SYS_lsetxattr, SYS_fsetxattr,
                           SYS_removexattr, SYS_lremovexattr, SYS_fremovexattr});
  return std::ranges::count(kOfData, call.number) != 0;
}

// Returns 0 if the change can be made now, 1 if there is nothing to do, or -errno.
long BeginChangeOfFile(const Call& call, FileEntry& entry) {
  if (!entry.exists()) return -ENOENT;
  const struct stat status = StatusOf(entry);
  const bool for_writers = IsWritePermissionEnough(call);
  if (const long refused = for_writers    ? CheckAccess(entry, W_OK)
                           : Owns(status) ? 0
                                          : -EPERM;
      refused != 0 && !(for_writers && call.number != SYS_truncate && Owns(status)))
    return refused;
  // Pretend to change a device, because grantpt(3) expects success.
  if (S_ISCHR(status.st_mode) || S_ISBLK(status.st_mode)) return 1;
  const bool empties = call.number == SYS_truncate && call.arguments[1] == 0;
  return CopyUp(entry, empties ? Copy::kWithoutData : Copy::kWithData);
}

// Whether the layer has removed or replaced the machine's file behind this descriptor.
bool IsReplaced(int fd, const FileEntry& entry) {
  struct stat status = {};
  if (Syscall(SYS_lstat, NameInLayer(entry).c_str(), &status) != 0) return false;
  const long copy = OpenOtherSide(fd, entry);
  if (copy >= 0) Syscall(SYS_close, copy);
  return copy == -ENOENT;
}

long ChangeOpened(Call& call) {
  FileEntry& entry = call.files[0];
  ResolveOpened(call.Int(0), entry);
  if (const long refused = RefuseIfReadOnly(entry); refused != 0) return refused;
  if (!entry.is_layered()) return PassAndUpdateTimes(call);
  const bool is_the_copy = entry.place == FileEntry::kWorld;
  if (!is_the_copy && IsOutside(call.Int(0))) return PassAndUpdateTimes(call);
  if (!is_the_copy && IsReplaced(call.Int(0), entry)) return 0;
  if (const long begun = BeginChangeOfFile(call, entry); begun != 0) return std::min(begun, 0L);
  if (is_the_copy) return PassAndUpdateTimes(call);
  const long copy = Syscall(SYS_open, entry.name, O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC);
  if (copy < 0) return copy;
  Call on_copy = call;
  on_copy.arguments[0] = static_cast<uint64_t>(copy);
  const long result = PassAndUpdateTimes(on_copy);
  Syscall(SYS_close, copy);
  return result;
}

// Whether a path in /proc is below the directory of a process, where changes are allowed.
bool IsBelowProcessDirectory(std::string_view path) {
  path.remove_prefix(std::min(path.size(), sizeof "/proc"));
  return path.starts_with("self/") || path.starts_with("thread-self/") ||
         (!path.empty() && path[0] >= '0' && path[0] <= '9');
}

long MakeInWorld(Call& call) {
  FileEntry& entry = call.files[0];
  if (call.number == SYS_mknod || call.number == SYS_mknodat) {
    const auto mode = static_cast<mode_t>(call.Int(FirstName(call.number) + 1));
    if (S_ISCHR(mode) || S_ISBLK(mode)) return -EPERM;
  }
  if (const long refused = RefuseIfReadOnly(entry); refused != 0)
    return Syscall(SYS_faccessat, call.DirectoryOf(FirstName(call.number)), entry.name, F_OK) == 0
               ? -EEXIST
               : refused;
  if (!entry.is_layered()) return call.Pass();
  if (const long error = BeginCreation(entry); error != 0) return error;
  const long result = PassWithNames(call);
  EndCreation(entry, result);
  if (result == 0 && entry.place == FileEntry::kRemoved) HideMachineFilesBelow(entry);
  return result;
}

long RemoveInWorld(Call& call) {
  FileEntry& entry = call.files[0];
  if (const long refused = RefuseIfReadOnly(entry); refused != 0) return refused;
  if (!entry.is_layered()) return call.Pass();
  if (!entry.exists()) return -ENOENT;
  const bool of_directory = call.number == SYS_rmdir ||
                            (call.number == SYS_unlinkat && (call.Int(2) & AT_REMOVEDIR) != 0);
  const struct stat status = StatusOf(entry);
  if (S_ISDIR(status.st_mode) != of_directory) return of_directory ? -ENOTDIR : -EISDIR;
  if (entry.ends_with_dot) return -EINVAL;
  long result = BeginRemoval(entry, status);
  if (result == 0 && of_directory) result = EmptyDirectory(entry);
  if (result == 0 && entry.place == FileEntry::kWorld) result = PassWithNames(call);
  if (result == 0) AddWhiteout(entry);
  return result;
}

long LinkInWorld(Call& call) {
  FileEntry& source = call.files[0];
  FileEntry& target = call.files[1];
  if (const long refused = RefuseIfReadOnly(target); refused != 0) return refused;
  if (!source.is_layered() && !target.is_layered()) return call.Pass();
  // A source without a name is given as a path in /proc, or as a descriptor.
  const bool has_name = source.mount != nullptr && source.mount->kind != Mount::kProc;
  if (IsMachineFile(target) || (has_name && IsMachineFile(source))) return -EXDEV;
  if (has_name && !source.exists()) return -ENOENT;
  long result = source.is_layered() ? CopyUp(source, Copy::kWithData) : 0;
  if (result == 0 && target.is_layered()) result = BeginCreation(target);
  if (result != 0) return result;
  result = PassWithNames(call, 2);
  if (target.is_layered()) EndCreation(target, result);
  return result;
}

long RenameInWorld(Call& call) {
  for (const int i : {0, 1}) {
    if (const long refused = RefuseIfReadOnly(call.files[i]); refused != 0) return refused;
  }
  NoteWriting(call.files[1], /*replaces=*/true);
  if (!call.files[0].is_layered() && !call.files[1].is_layered()) return call.Pass();
  if (call.files[0].mount == nullptr || call.files[1].mount == nullptr) return -ENOENT;
  if (IsMachineFile(call.files[0]) || IsMachineFile(call.files[1])) return -EXDEV;
  return RenameInLayer(call, call.number == SYS_renameat2 ? call.Int(4) : 0);
}

}  // namespace

long RefuseIfReadOnly(const FileEntry& entry) {
  if (entry.mount == nullptr) return 0;
  const Mount::Kind kind = entry.mount->kind;
  const bool is_setting = kind == Mount::kProc && !IsBelowProcessDirectory(entry.path.view());
  return kind == Mount::kReadOnly || is_setting || entry.mount->is_device() ? -EROFS : 0;
}

bool WouldChangeMachine(int fd, uint64_t request) {
  constexpr auto kChanges = std::to_array<uint32_t>(
      {FS_IOC_SETFLAGS, FS_IOC_FSSETXATTR, FS_IOC_SETVERSION, FS_IOC_SETFSLABEL, FIFREEZE, FITRIM});
  if (std::ranges::count(kChanges, static_cast<uint32_t>(request)) == 0) return false;
  FileEntry entry;
  ResolveOpened(fd, entry);
  return entry.is_layered() && entry.place == FileEntry::kMachine;
}

// mkdir, mknod and symlink
long MakeEntry(Call& call) {
  // Turns off SkipRingDirectory (resolve.cc), which assumes that there is no link or pipe.
  if (call.number != SYS_mkdir && call.number != SYS_mkdirat) {
    TheSnapshot().used_directories |= kUsedOtherDirectories;
  }
  const long result = MakeInWorld(call);
  if (result != 0) return result;
  NoteEntryChange(call.files[0], FileEvent::kCreated);
  if (call.number == SYS_mknod || call.number == SYS_mknodat) NoteMadePipe(call.files[0]);
  return result;
}

// unlink and rmdir
long RemoveEntry(Call& call) {
  const FileEntry& entry = call.files[0];
  // Get the link count first, because removing one of several hard links changes the file's ctime.
  struct stat status = {};
  if (entry.mount != nullptr && !entry.is_ring)
    Syscall(SYS_newfstatat, call.DirectoryOf(FirstName(call.number)), entry.name, &status,
            AT_SYMLINK_NOFOLLOW);
  const long result = RemoveInWorld(call);
  if (result != 0) return result;
  if (S_ISREG(status.st_mode) && status.st_nlink > 1) NoteFileEvent(status, FileEvent::kChanged);
  NoteEntryChange(entry, FileEvent::kNone);
  return 0;
}

long MakeLink(Call& call) {
  const long result = LinkInWorld(call);
  if (result == 0) NoteEntryChange(call.files[1], FileEvent::kChanged);
  return result;
}

long Rename(Call& call) {
  const long result = RenameInWorld(call);
  // Record a change of both names, because after RENAME_EXCHANGE both have a file.
  for (int i = 0; result == 0 && i < 2; ++i) NoteEntryChange(call.files[i], FileEvent::kChanged);
  return result;
}

// Calls that change a file's mode, owner, times, size or extended attributes.
long ChangeFile(Call& call) {
  FileEntry& entry = call.files[0];
  if (entry.name == nullptr || entry.name[0] == '\0') return ChangeOpened(call);
  if (const long refused = RefuseIfReadOnly(entry); refused != 0) return refused;
  const long begun = entry.is_layered() ? BeginChangeOfFile(call, entry) : 0;
  if (begun != 0) return std::min(begun, 0L);
  call.arguments[FirstName(call.number)] = reinterpret_cast<uint64_t>(entry.name);
  return PassAndUpdateTimes(call, entry.name);
}

long Access(Call& call) {
  const int mode = call.Int(call.number == SYS_access ? 1 : 2);
  const FileEntry& entry = call.files[0];
  return entry.is_layered() && (mode & W_OK) != 0 ? CheckAccess(entry, mode) : call.Pass();
}

// Copies a watched file up first: changes happen in the layer, and a later copy would cause events.
long AddWatch(Call& call) {
  FileEntry& entry = call.files[0];
  if (!entry.is_layered() || CheckAccess(entry, R_OK) != 0) return call.Pass();
  constexpr off_t kLargestWatched = 8 << 20;
  const struct stat status = StatusOf(entry);
  if (S_ISDIR(status.st_mode) && CopyUp(entry, Copy::kWithoutData) == 0) MakeOpaque(entry);
  if (S_ISREG(status.st_mode) && status.st_size <= kLargestWatched)
    static_cast<void>(CopyUp(entry, Copy::kWithData));
  call.arguments[1] = reinterpret_cast<uint64_t>(entry.name);
  return call.Pass();
}

// sync and syncfs do not reach Linux, which would flush the data of all the machine's programs.
long Sync(Call& call) {
  if (call.number == SYS_sync || call.number == SYS_syncfs) {
    SyncNode();
    return 0;
  }
  NoteSynced(call.Int(0));
  return call.Pass();
}

}  // namespace kernel
}  // namespace cmapsim
