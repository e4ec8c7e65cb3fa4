#include "sim/host/calls/harmless_calls.h"

#include <asm/prctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/un.h>

#include <algorithm>
#include <climits>
#include <cstring>
#include <optional>
#include <string>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

// clang-format off
constexpr long kAlwaysHarmless[] = {
    // Files, by their names.
    SYS_stat, SYS_lstat, SYS_newfstatat, SYS_statx, SYS_statfs, SYS_access, SYS_faccessat,
    SYS_faccessat2, SYS_readlink, SYS_readlinkat, SYS_getcwd, SYS_getxattr, SYS_lgetxattr,
    SYS_listxattr, SYS_llistxattr,
    // Facts of the machine and of processes.
    SYS_uname, SYS_sysinfo, SYS_getcpu, SYS_clock_gettime, SYS_clock_getres, SYS_gettimeofday,
    SYS_time, SYS_getrusage, SYS_getrlimit, SYS_getpid, SYS_getppid, SYS_gettid,
    SYS_getpgrp, SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid, SYS_getresuid, SYS_getresgid,
    SYS_getgroups, SYS_capget, SYS_getpriority, SYS_sched_get_priority_max,
    SYS_sched_get_priority_min, SYS_get_mempolicy, SYS_ioprio_get, SYS_getrandom,
    // Memory.
    SYS_brk, SYS_munmap, SYS_mprotect, SYS_mremap, SYS_mincore, SYS_mlock, SYS_mlock2,
    SYS_munlock, SYS_mlockall, SYS_munlockall, SYS_membarrier, SYS_memfd_create, SYS_msync,
    // The process itself.
    SYS_setrlimit, SYS_umask, SYS_chdir,
    SYS_rt_sigpending, SYS_sigaltstack, SYS_set_robust_list, SYS_rseq, SYS_futex,
    SYS_sched_yield, SYS_nanosleep, SYS_clock_nanosleep, SYS_restart_syscall, SYS_exit,
    SYS_exit_group};
// The idle machine refuses these, because each input is a new process there, and they would last.
constexpr long kChangingIdentity[] = {
    SYS_setsid, SYS_setuid, SYS_setgid, SYS_setreuid, SYS_setregid, SYS_setresuid, SYS_setresgid,
    SYS_setgroups, SYS_capset};
// Options of prctl(2). Repeating one of them has no further effect, unlike PR_SET_SECCOMP.
constexpr long kOptions[] = {
    PR_GET_NAME, PR_GET_DUMPABLE, PR_GET_KEEPCAPS, PR_GET_NO_NEW_PRIVS, PR_GET_SECUREBITS,
    PR_GET_TIMERSLACK, PR_GET_PDEATHSIG, PR_GET_CHILD_SUBREAPER, PR_GET_SECCOMP, PR_CAPBSET_READ,
    PR_GET_THP_DISABLE, PR_GET_TID_ADDRESS, PR_GET_SPECULATION_CTRL,
    PR_SET_NAME, PR_SET_DUMPABLE, PR_SET_KEEPCAPS, PR_SET_NO_NEW_PRIVS, PR_SET_SECUREBITS,
    PR_SET_TIMERSLACK, PR_SET_PDEATHSIG, PR_SET_CHILD_SUBREAPER, PR_CAPBSET_DROP, PR_CAP_AMBIENT,
    PR_SET_THP_DISABLE, PR_SET_PTRACER, PR_SET_VMA};
// Their first argument is a descriptor.
constexpr long kReadingFile[] = {
    SYS_read, SYS_readv, SYS_pread64, SYS_preadv, SYS_lseek, SYS_fstat, SYS_fstatfs, SYS_getdents64,
    SYS_fgetxattr, SYS_flistxattr, SYS_fadvise64, SYS_fchdir, SYS_preadv2, SYS_fsync, SYS_fdatasync,
    SYS_getsockname, SYS_getpeername, SYS_getsockopt};
constexpr long kChangingOwnFile[] = {
    SYS_close, SYS_pwrite64, SYS_pwritev, SYS_ftruncate, SYS_fallocate, SYS_timerfd_settime,
    SYS_timerfd_gettime};
// These are harmless on a descriptor that is no socket, because there they just fail.
constexpr long kUsingSocket[] = {
    SYS_connect, SYS_bind, SYS_shutdown, SYS_setsockopt, SYS_sendto, SYS_sendmsg, SYS_recvfrom,
    SYS_recvmsg};
constexpr long kReadingRequests[] = {
    TCGETS, static_cast<int>(0x802C542A) /* TCGETS2 */, TIOCGWINSZ, TIOCGPGRP, FIONREAD, FIOCLEX,
    FIONCLEX, SIOCGIFINDEX, SIOCGIFNAME};
// Their first argument is a process or a thread.
constexpr long kReadingProcess[] = {
    SYS_getpgid, SYS_getsid, SYS_sched_getaffinity, SYS_sched_getparam, SYS_sched_getscheduler,
    SYS_sched_rr_get_interval, SYS_sched_getattr};
constexpr long kChangingProcess[] = {
    SYS_prlimit64, SYS_setpgid, SYS_sched_setaffinity, SYS_sched_setparam, SYS_sched_setscheduler,
    SYS_sched_setattr};
// clang-format on

bool IsAmong(long value, const auto& list) { return std::ranges::count(list, value) > 0; }
bool IsAmong(long value, std::initializer_list<long> list) {
  return std::ranges::count(list, value) > 0;
}

// Whether the file is /dev/null, /dev/zero, /dev/random or /dev/urandom.
bool IsHarmlessDevice(const struct stat& status) {
  return S_ISCHR(status.st_mode) && major(status.st_rdev) == 1 &&
         IsAmong(minor(status.st_rdev), {3, 5, 8, 9});
}

// A call on a closed descriptor is harmless, because Linux fails it with EBADF.
bool IsClosed(int fd) { return !Descriptors::IsVirtual(fd) && Real().fcntl(fd, F_GETFD) < 0; }

bool MayWrite(VirtualHost& host, int fd) {
  if (fd == STDOUT_FILENO || fd == STDERR_FILENO || host.descriptors().IsOwn(fd)) return true;
  struct stat status = {};
  return !Descriptors::IsVirtual(fd) &&
         (Real().fstat(fd, &status) != 0 || IsHarmlessDevice(status));
}

// If a file is open with O_RDWR, mprotect(2) can make even a read-only shared mapping writable.
bool IsOpenForReadAndWrite(int fd) { return (Real().fcntl(fd, F_GETFL) & O_ACCMODE) == O_RDWR; }

bool IsSocket(int fd) {
  struct stat status = {};
  return Real().fstat(fd, &status) == 0 && S_ISSOCK(status.st_mode);
}

bool IsMissing(int directory, long path) {
  struct stat status = {};
  return Real().fstatat(directory, PointerIn(path), &status, AT_SYMLINK_NOFOLLOW) != 0;
}

// Returns the id that Linux knows for the client or one of its threads, where 0 means the caller.
// `process` may be a real id already, because the C library uses those internally.
std::optional<pid_t> RealIdIfOwn(VirtualHost& host, pid_t process) {
  if (IsAmong(process, {0, kClientPid, ThreadId(host)})) return 0;
  const ClientThread* const task = host.tasks().Find(process - kClientPid);
  if (task != nullptr && !task->finished) return RealNumberOf(*task);
  if (RealSystemCall{SYS_tgkill, {Real().getpid(), process, 0}}.Make() == 0) return process;
  return std::nullopt;
}

// The index of the argument that names a process or a thread, or none.
std::optional<size_t> ProcessArgument(const RealSystemCall& call) {
  constexpr int kIoOfProcess = 1;  // IOPRIO_WHO_PROCESS
  const auto which = static_cast<int>(call.arguments[0]);
  if (IsAmong(call.number, kReadingProcess) || IsAmong(call.number, kChangingProcess)) return 0;
  if (IsAmong(call.number, {SYS_getpriority, SYS_setpriority}) && which == PRIO_PROCESS) return 1;
  if (IsAmong(call.number, {SYS_ioprio_get, SYS_ioprio_set}) && which == kIoOfProcess) return 1;
  return std::nullopt;
}

// The C library saves and restores the mask like this, for example in siglongjmp(3).
long SetSimulatedMask(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  if (a[3] != sizeof(uint64_t)) return -EINVAL;
  // Signals are unblocked on Linux too, because abort(3) relies on a real SIGABRT.
  if (a[0] == SIG_UNBLOCK)
    static_cast<void>(RealSystemCall{call.number, {a[0], a[1], 0, a[3]}}.Make());
  sigset_t set = {};
  sigset_t old = {};
  if (a[1] != 0) std::memcpy(&set, PointerIn(a[1]), sizeof(uint64_t));
  const int result = SetBlocked(host, static_cast<int>(a[0]), a[1] != 0 ? &set : nullptr, &old);
  if (a[2] != 0 && result == 0) std::memcpy(PointerIn(a[2]), &old, sizeof(uint64_t));
  return result;
}

// The working directory before the client's first chdir(2). Empty if it has not called that.
constinit std::array<char, PATH_MAX> g_left_directory = {};

// The C library first asks nscd for users and groups. If it cannot connect, it reads their files.
bool ConnectsToNameCache(const RealSystemCall& call) {
  const auto* const address = PointerIn<sockaddr_un>(call.arguments[1]);
  return call.number == SYS_connect && address != nullptr && address->sun_family == AF_UNIX &&
         std::string_view(address->sun_path) == "/var/run/nscd/socket";
}

bool IsHarmless(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  const auto first = static_cast<int>(a[0]);
  const auto second = static_cast<int>(a[1]);
  const bool is_own_file = host.descriptors().IsOwn(first);
  // Linux does not know virtual descriptors, so a real call on one would give a wrong result.
  const bool is_real_file = !Descriptors::IsVirtual(first) &&
                            !(host.has_idle_machine() && host.descriptors().Find(first) != nullptr);
  switch (call.number) {
    case SYS_open:
      return HarmOfOpening(AT_FDCWD, PointerIn(a[0]), second).empty();
    case SYS_openat:
      return HarmOfOpening(first, PointerIn(a[1]), static_cast<int>(a[2])).empty();
    case SYS_write:
    case SYS_writev:
      return MayWrite(host, first);
    case SYS_unlink:
    case SYS_rmdir:
    case SYS_truncate:
      return IsMissing(AT_FDCWD, a[0]);
    case SYS_unlinkat:
      return IsMissing(first, a[1]);
    case SYS_fcntl:  // other processes share the flags of an inherited file
      return is_real_file && (IsAmong(second, {F_GETFD, F_SETFD, F_GETFL, F_GETLK}) ||
                              (second == F_SETFL && is_own_file) || IsClosed(first));
    case SYS_ioctl:
      return IsAmong(second, kReadingRequests) || IsClosed(first);
    case SYS_mmap:
      return (a[3] & MAP_SHARED) == 0 || (a[3] & MAP_ANONYMOUS) != 0 ||
             host.descriptors().IsOwn(static_cast<int>(a[4])) ||
             ((a[2] & PROT_WRITE) == 0 && !IsOpenForReadAndWrite(static_cast<int>(a[4])));
    case SYS_socket:
      return first == AF_UNIX;
    case SYS_tgkill:  // by abort(3)
      return first == Real().getpid();
    case SYS_rt_sigaction:
      return first != SIGSYS;
    case SYS_prctl:
      return IsAmong(first, kOptions);
    case SYS_arch_prctl:
      return IsAmong(first, {ARCH_GET_FS, ARCH_GET_GS});
    case SYS_madvise:  // from MADV_HWPOISON on, the advice is for testing the kernel
      return static_cast<int>(a[2]) < MADV_HWPOISON;
    default:
      break;
  }
  if (IsAmong(call.number, kAlwaysHarmless) || IsAmong(call.number, kReadingProcess)) return true;
  if (IsAmong(call.number, kChangingIdentity)) return !host.has_idle_machine();
  if (IsAmong(call.number, kReadingFile)) return is_real_file;
  if (IsAmong(call.number, kChangingOwnFile))
    return is_own_file || (is_real_file && IsClosed(first));
  if (IsAmong(call.number, kUsingSocket)) return is_real_file && !IsSocket(first);
  if (const auto index = ProcessArgument(call))
    return RealIdIfOwn(host, static_cast<pid_t>(a[*index])).has_value();
  // Any other setpriority is harmless only if `which` is invalid, so that Linux rejects it.
  return call.number == SYS_setpriority && first != PRIO_PGRP && first != PRIO_USER;
}

// Ends the run with NeedWorld. That keeps only a view of the text, so the string is static.
[[noreturn]] void RefuseByName(VirtualHost& host, std::string_view name, std::string_view how) {
  SetClient(Caller::kHarness);
  static auto& lacking = *new std::string;
  host.NeedWorld(lacking.assign(name).append(how));
}

long ServeOrMakeCall(VirtualHost& host, RealSystemCall call) {
  auto& a = call.arguments;
  if (ConnectsToNameCache(call)) return -ENOENT;
  if (const auto result = host.has_idle_machine() ? ServeOnIdleMachine(host, call) : std::nullopt)
    return *result;
  if (call.number == SYS_rt_sigprocmask) return SetSimulatedMask(host, call);
  RequireHarmless(host, call);
  // The client's pid is virtual. On the real machine it may belong to another process, so the call
  // gets the real id.
  if (const auto index = ProcessArgument(call))
    a[*index] = RealIdIfOwn(host, static_cast<pid_t>(a[*index])).value_or(a[*index]);
  if (IsAmong(call.number, {SYS_chdir, SYS_fchdir}) && g_left_directory[0] == '\0')
    static_cast<void>(
        RealSystemCall{SYS_getcwd, {reinterpret_cast<long>(&g_left_directory), PATH_MAX}}.Make());
  const long result = call.Make();
  if (call.number == SYS_close) host.descriptors().NoteSystemCall(static_cast<int>(a[0]), false);
  if (IsAmong(call.number, {SYS_open, SYS_openat, SYS_socket, SYS_memfd_create})) {
    host.descriptors().NoteSystemCall(static_cast<int>(result), true);
    host.descriptors().NotifyOfOpen(static_cast<int>(result));
  }
  return result;
}

}  // namespace

std::string_view RealSystemCall::Name() const {
  switch (number) {
#include "sim/host/system_call_names.inc"
    default:
      return "an unknown system call";
  }
}

long RealSystemCall::Make() const {
  const int before = errno;
  const auto& a = arguments;
  const long result = Real().syscall(number, a[0], a[1], a[2], a[3], a[4], a[5]);
  const int error = std::exchange(errno, before);
  return result == -1 ? -error : result;
}

std::string_view HarmOfOpening(int directory, const char* path, int flags) {
  const HarnessScope harness;
  const int before = errno;
  struct stat status = {};
  const bool exists = Real().fstatat(directory, path, &status, 0) == 0;
  errno = before;
  if (!exists) return (flags & O_CREAT) != 0 ? "open for writing" : "";
  if ((flags & O_PATH) != 0 || IsHarmlessDevice(status)) return {};
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) return "open of a device or a pipe";
  // Allow a thread's comm file, because pthread_setname_np(3) writes it.
  const std::string_view name = path;
  if (name.starts_with("/proc/self/task/") && name.ends_with("/comm")) return {};
  const bool writes = (flags & O_ACCMODE) != O_RDONLY || (flags & (O_CREAT | O_TRUNC)) != 0;
  return writes ? "open for writing" : "";
}

void RequireHarmless(VirtualHost& host, const RealSystemCall& call) {
  const HarnessScope harness;
  const int before = errno;
  const bool is_filter = call.number == SYS_prctl && call.arguments[0] == PR_SET_SECCOMP;
  if (!IsHarmless(host, call))
    RefuseByName(host, is_filter ? "seccomp" : call.Name(), " as a real system call");
  errno = before;
}

void RequireHarmlessOn(VirtualHost& host, LibcCall call, int fd) {
  using enum LibcCall;
  const HarnessScope harness;
  const int before = errno;
  const auto is = [call](auto... calls) { return ((call == calls) || ...); };
  const long like = is(write, writev)                    ? SYS_write
                    : is(fstat, getsockname, getsockopt) ? SYS_fstat
                    : is(ftruncate, posix_fallocate, timerfd_settime, timerfd_gettime)
                        ? SYS_ftruncate
                        : SYS_sendto;
  if (!IsHarmless(host, {like, {fd}}))
    RefuseByName(host, LibcCallName(call), " on a real descriptor");
  errno = before;
}

long MakeSystemCallIfHarmless(VirtualHost& host, RealSystemCall call) {
  const HarnessScope harness;
  const long result = ServeOrMakeCall(host, call);
  const bool reads =
      IsAmong(call.number, {SYS_read, SYS_readv, SYS_pread64, SYS_preadv, SYS_getdents64});
  if (reads || result < 0) host.OnUncountedCall(/*has_read=*/result > 0);
  return result;
}

pid_t RealPidOrNeedWorld(VirtualHost& host, pid_t process, std::string_view lacking) {
  const HarnessScope harness;
  const auto number = RealIdIfOwn(host, process);
  return number ? *number : host.NeedWorld(lacking);
}

pid_t RealNumberOf(const ClientThread& task) {
  clockid_t clock = 0;
  pthread_getcpuclockid(task.thread, &clock);
  // Linux encodes the thread id in the id of the thread's CPU clock, and this decodes it.
  return ~(clock >> 3);
}

void RestoreDirectory() {
  if (g_left_directory[0] == '\0') return;
  static_cast<void>(RealSystemCall{SYS_chdir, {reinterpret_cast<long>(&g_left_directory)}}.Make());
  g_left_directory[0] = '\0';
}

}  // namespace host
}  // namespace cmapsim
