// Calls on files by name, on signals' settings, and on what the machine is like.
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/utsname.h>

#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/descriptors/named_pipes.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/devices/devices.h"
#include "sim/world/kernel/files/copies.h"
#include "sim/world/kernel/files/file_times.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/files/opening.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/nodes/users.h"
#include "sim/world/kernel/proc/machine_files.h"
#include "sim/world/kernel/proc/proc_names.h"
#include "sim/world/kernel/proc/process_files.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

void MakeVirtual(const struct stat& status, FileTimes::Kind kind, statx_timestamp& time) {
  const timespec seen = VirtualTime(status, kind, {time.tv_sec, time.tv_nsec});
  time.tv_sec = seen.tv_sec;
  time.tv_nsec = static_cast<uint32_t>(seen.tv_nsec);
}

// A file of a layer keeps its identity, or tools such as rm would think that it was moved.
void MergeWithMachineFileStatus(const Call& call, struct stat& status) {
  if (!S_ISDIR(status.st_mode) && status.st_dev != TheFiles().device) return;
  FileEntry& entry = call.files[0];
  if (entry.name == nullptr || entry.name[0] == '\0') ResolveOpened(call.Int(0), entry);
  // A descriptor opened before the copy-up still resolves to kMachine, but `status` is the copy's.
  if (entry.is_layered() && (entry.place == FileEntry::kWorld || !S_ISDIR(status.st_mode)))
    MergeStatus(entry, status);
}

// As MergeWithMachineFileStatus, and a file that a checkpoint has restored keeps its inode.
void RestoreOriginalInode(const Call& call, struct stat& status) {
  const uint64_t inode = status.st_ino;
  const uint64_t first = TheCheckpoint().FirstInodeOf(IdentityOf(status), inode);
  MergeWithMachineFileStatus(call, status);
  if ((status.st_ino & ~kInodeOfLayer) == inode) status.st_ino ^= inode ^ first;
}

long PassStat(const Call& call) {
  const bool has_name =
      call.number != SYS_fstat && call.files[0].name != nullptr && call.files[0].name[0] != '\0';
  const std::optional<long> result = has_name ? std::nullopt : PassToCopy(call);
  return result ? *result : call.Pass();
}

}  // namespace

long Open(Call& call) {
  const int flags_at = call.number == SYS_openat ? 2 : 1;
  FileEntry& entry = call.files[0];
  const int flags = call.Int(flags_at);
  if (entry.mount != nullptr && entry.mount->is_device()) return OpenDevice(entry, flags);
  struct stat status = {};
  if ((flags & (O_PATH | O_DIRECTORY)) == 0 && !entry.is_ring) {
    Syscall(SYS_newfstatat, call.DirectoryOf(flags_at - 1), entry.name, &status, 0);
  }
  if (const long error = PrepareOpening(entry, flags, status); error != 0) return error;
  call.arguments[flags_at - 1] = reinterpret_cast<uint64_t>(entry.name);
  if (S_ISFIFO(status.st_mode)) NoteOpeningOfPipe(entry, status, flags);
  const bool may_wait = (flags & (O_NONBLOCK | O_PATH)) == 0 && (flags & O_ACCMODE) != O_RDWR;
  if (may_wait && S_ISFIFO(status.st_mode)) return OpenPipe(call, flags_at, status);
  const std::string_view text = entry.name == nullptr ? "" : entry.name;
  if (const long made_up = OpenGeneratedFile(text); made_up != 0) return made_up;
  if (const long translated = OpenProcFile(text); translated != 0) return translated;
  const long fd = call.Pass();
  FinishOpening(entry, flags, fd);
  return fd;
}

long Create(Call& call) {
  call.number = SYS_open;
  call.arguments[2] = std::exchange(call.arguments[1], O_CREAT | O_WRONLY | O_TRUNC);
  const long fd = Open(call);
  call.number = SYS_creat;
  return fd;
}

long Stat(Call& call) {
  const long result = PassStat(call);
  if (result != 0) return result;
  auto& status = *call.Pointer<struct stat>(call.number == SYS_newfstatat ? 2 : 1);
  MakeTimesVirtual(status);
  ShowAsDevice(call, status);
  RestoreOriginalInode(call, status);
  SimulateOwner(status.st_uid, status.st_gid);
  return 0;
}

long StatExtended(Call& call) {
  // VirtualTime needs the time of change, which Linux 6.13 and later omit unless it is asked for.
  call.arguments[3] |= STATX_CTIME;
  const long result = PassStat(call);
  if (result != 0) return result;
  auto& status = *call.Pointer<struct statx>(4);
  struct stat merged = {};
  merged.st_dev = makedev(status.stx_dev_major, status.stx_dev_minor);
  merged.st_ino = status.stx_ino;
  merged.st_nlink = status.stx_nlink;
  merged.st_mode = status.stx_mode;
  merged.st_uid = status.stx_uid;
  merged.st_gid = status.stx_gid;
  merged.st_rdev = makedev(status.stx_rdev_major, status.stx_rdev_minor);
  merged.st_size = static_cast<off_t>(status.stx_size);
  merged.st_ctim = {status.stx_ctime.tv_sec, status.stx_ctime.tv_nsec};
  MakeVirtual(merged, FileTimes::kAccess, status.stx_atime);
  MakeVirtual(merged, FileTimes::kModification, status.stx_mtime);
  MakeVirtual(merged, FileTimes::kChange, status.stx_ctime);
  MakeVirtual(merged, FileTimes::kBirth, status.stx_btime);
  ShowAsDevice(call, merged);
  status.stx_rdev_major = major(merged.st_rdev);
  status.stx_rdev_minor = minor(merged.st_rdev);
  status.stx_size = static_cast<uint64_t>(merged.st_size);
  RestoreOriginalInode(call, merged);
  status.stx_dev_major = major(merged.st_dev);
  status.stx_dev_minor = minor(merged.st_dev);
  status.stx_ino = merged.st_ino;
  status.stx_nlink = static_cast<uint32_t>(merged.st_nlink);
  status.stx_mode = static_cast<uint16_t>(merged.st_mode);
  status.stx_uid = merged.st_uid;
  status.stx_gid = merged.st_gid;
  SimulateOwner(status.stx_uid, status.stx_gid);
  return 0;
}

long ReadLink(Call& call) {
  const int first = call.number == SYS_readlinkat ? 1 : 0;
  const auto* const name = call.Pointer<const char>(first);
  const int capacity = call.Int(first + 2);
  if (name == nullptr || capacity <= 0) return call.Pass();
  FileEntry& entry = call.files[0];
  if (const long error = Resolve(call.DirectoryOf(first), name, /*follows=*/false, entry))
    return error;
  Path target;
  long size = ReadProcLink(entry.name, target);
  if (size == 0) {
    constexpr size_t kLongest = 4095;
    size = Syscall(SYS_readlinkat, call.DirectoryOf(first), entry.name, target.data(), kLongest);
    if (size > 0) target.Cut(static_cast<size_t>(ProgramsFileName(target.data(), size)));
    struct stat link = {};
    if (size > 0 && Syscall(SYS_newfstatat, call.DirectoryOf(first), entry.name, &link,
                            AT_SYMLINK_NOFOLLOW) == 0)
      NoteFileEvent(link, FileEvent::kRead);
  }
  if (size < 0) return size;
  const char* const in_proc = ProgramsProcName(target.view(), entry.scratch);
  const std::string_view text = in_proc == nullptr ? target.view() : in_proc;
  return static_cast<long>(text.copy(call.Pointer<char>(first + 1), static_cast<size_t>(capacity)));
}

long GetDirectory(Call& call) {
  const long result = call.Pass();
  if (result <= 0) return result;
  auto* const name = call.Pointer<char>(0);
  if (Path scratch; ProgramsProcName(name, scratch) != nullptr) {
    if (scratch.size() >= call.arguments[1]) return -ERANGE;
    std::memcpy(name, scratch.c_str(), scratch.size() + 1);
    return static_cast<long>(scratch.size()) + 1;
  }
  const long size = ProgramsFileName(name, result - 1);
  name[size] = '\0';
  return size + 1;
}

long SetMask(Call& call) {
  const int how = call.Int(0);
  const SignalMask old = call.blocked | (Own().blocks_calls ? kOwnSignals : 0);
  if (const auto* const set = call.Pointer<SignalMask>(1)) {
    if (how != SIG_BLOCK && how != SIG_UNBLOCK && how != SIG_SETMASK) return -EINVAL;
    SignalMask changed = *set;
    if (how == SIG_BLOCK) changed |= old;
    if (how == SIG_UNBLOCK) changed = old & ~changed;
    // Linux installs `call.blocked` when the call returns, and kOwnSignals must stay unblocked.
    Own().blocks_calls = (changed & kOwnSignals) != 0;
    call.blocked = changed & ~(kOwnSignals | MaskOf(SIGKILL) | MaskOf(SIGSTOP));
  }
  if (auto* const before = call.Pointer<SignalMask>(2)) *before = old;
  return 0;
}

long SetSignalAction(Call& call) {
  return SetAction(call.Int(0), call.Pointer<LinuxAction>(1), call.Pointer<LinuxAction>(2));
}

// Only records the program's sigaltstack: all handlers run on the kernel's handler stack.
long SetHandlerStack(Call& call) {
  OwnThread& own = Own();
  const bool on_it =
      own.program_stack - reinterpret_cast<uint64_t>(own.handler_stack) < own.handler_stack_size;
  const stack_t before = {own.handler_stack, own.handler_stack_flags | (on_it ? SS_ONSTACK : 0),
                          own.handler_stack_size};
  if (const auto* const stack = call.Pointer<stack_t>(0)) {
    constexpr int kAutoDisarm = 1 << 31;
    if (on_it) return -EPERM;
    if ((stack->ss_flags & ~(SS_DISABLE | SS_ONSTACK | kAutoDisarm)) != 0 ||
        (stack->ss_flags & (SS_DISABLE | SS_ONSTACK)) == (SS_DISABLE | SS_ONSTACK)) {
      return -EINVAL;
    }
    constexpr size_t kLeast = 2048;  // MINSIGSTKSZ of Linux
    if ((stack->ss_flags & SS_DISABLE) == 0 && stack->ss_size < kLeast) return -ENOMEM;
    const bool disables = (stack->ss_flags & SS_DISABLE) != 0;
    own.handler_stack = disables ? nullptr : stack->ss_sp;
    own.handler_stack_flags = stack->ss_flags & SS_DISABLE;
    own.handler_stack_size = disables ? 0 : stack->ss_size;
  }
  if (auto* const old = call.Pointer<stack_t>(1)) *old = before;
  return 0;
}

long Yield(Call& /*call*/) {
  if (Me().borrows) return 0;
  Wait(kNothing, TheClock().now + kMicrosecond);
  return 0;
}

long Succeed(Call& /*call*/) { return 0; }

long NotAllowed(Call& /*call*/) { return -EPERM; }
// vmsplice and io_cancel, which a world does not support.
long Unsupported(Call& /*call*/) { return -EINVAL; }

long GetUname(Call& call) {
  const long result = call.Pass();
  const std::string_view node = MachineAt(Me().node).name.data();
  auto& names = *call.Pointer<utsname>(0);
  if (result == 0) names.nodename[node.copy(names.nodename, sizeof names.nodename - 1)] = '\0';
  return result;
}

long GetSystemInfo(Call& call) {
  struct sysinfo machine = {};
  machine.uptime = (UptimeOf(Me().node) + kSecond - 1) / kSecond;  // Linux rounds up
  machine.totalram = kMemoryOfNode;
  machine.freeram = kFreeMemoryOfNode;
  machine.mem_unit = 1;
  machine.procs = 1;
  *call.Pointer<struct sysinfo>(0) = machine;
  return 0;
}

long GetProcessors(Call& call) {
  if (call.arguments[1] < sizeof(uint64_t)) return -EINVAL;
  if (call.Int(0) != 0 && !ProcessExists(PidFor(call.Int(0)))) return -ESRCH;
  *call.Pointer<uint64_t>(2) = 1;
  return sizeof(uint64_t);
}

long GetProcessor(Call& call) {
  for (const int i : {0, 1}) {
    if (auto* const number = call.Pointer<unsigned>(i)) *number = 0;
  }
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
