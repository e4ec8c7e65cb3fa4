#include "sim/host/calls/exact_calls.h"

#include <dlfcn.h>
#include <linux/futex.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <string_view>
#include <tuple>

#include "sim/host/calls/real_calls.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/plan/client/build_library.h"

namespace cmapsim {
inline namespace host {
namespace {

// clang-format off
// A sanitizer calls sigaltstack and sched_getaffinity for each thread, and abort(3) needs the ids.
constexpr long kAlwaysExact[] = {
    SYS_brk, SYS_mprotect, SYS_madvise, SYS_mincore, SYS_msync, SYS_membarrier,
    SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid, SYS_getresuid, SYS_getresgid, SYS_getpid,
    SYS_gettid, SYS_getcwd, SYS_umask, SYS_getrlimit, SYS_sched_get_priority_max,
    SYS_sched_get_priority_min, SYS_sched_getaffinity, SYS_rt_sigprocmask, SYS_sigaltstack,
    SYS_exit_group};
// Their first argument is a descriptor. On an inherited one they would consume a world's input.
constexpr long kExactOnOwnFile[] = {
    SYS_read, SYS_readv, SYS_pread64, SYS_preadv, SYS_lseek, SYS_getdents64, SYS_fadvise64};
constexpr long kExactOnPath[] = {SYS_open, SYS_stat, SYS_lstat, SYS_access, SYS_readlink};
constexpr long kExactOnPathInDirectory[] = {
    SYS_openat, SYS_newfstatat, SYS_statx, SYS_faccessat, SYS_faccessat2, SYS_readlinkat,
    SYS_unlinkat};
// A world has the machine's files, except in these places (sim/world/files/mounts.cc).
constexpr std::string_view kPlacesOfWorlds[] = {
    "/dev", "/proc", "/sys", "/run", "/var/run", "/etc/corosync", "/etc/hosts", "/etc/hostname",
    "/var/lib/corosync", "/var/lib/pacemaker", "/var/log/cluster", "/var/log/corosync",
    "/var/log/pacemaker"};
// The C library and sanitizers read these for their stacks, heaps and symbols.
constexpr std::string_view kExactSpecialFiles[] = {
    "/dev/null", "/dev/zero", "/proc/self/exe", "/proc/self/maps",
    "/proc/sys/vm/overcommit_memory"};
// clang-format on

bool IsListed(const auto& value, const auto& list) { return std::ranges::count(list, value) > 0; }
bool IsListed(int value, std::initializer_list<int> list) {
  return std::ranges::count(list, value) > 0;
}

bool IsInPlaceOfWorlds(std::string_view path) {
  return std::ranges::any_of(kPlacesOfWorlds, [path](std::string_view place) {
    return path.starts_with(place) && (path.size() == place.size() || path[place.size()] == '/');
  });
}

bool IsExactPath(int directory, const char* path) {
  const std::string_view name = path;
  const bool names_thread = name.starts_with("/proc/self/task/") && name.ends_with("/comm");
  if (names_thread || IsListed(name, kExactSpecialFiles)) return true;
  if (IsInPlaceOfWorlds(name)) return false;
  std::array<char, PATH_MAX> whole;
  std::array<char, PATH_MAX> resolved;
  if (directory != AT_FDCWD && path[0] != '/') {
    std::snprintf(whole.data(), whole.size(), "/proc/self/fd/%d/%s", directory, path);
    path = whole.data();
  }
  return realpath(path, resolved.data()) == nullptr || !IsInPlaceOfWorlds(resolved.data());
}

// The virtual host records only what mmap(3) and munmap(3) do to these.
bool IsInClientMapping(VirtualHost& host, const char* address) {
  return std::ranges::any_of(host.client_mappings(), [address](const auto& mapping) {
    return address >= mapping.begin && address < mapping.begin + mapping.size;
  });
}

// For a call without a path.
bool IsExactCall(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  const auto first = static_cast<int>(a[0]);
  const auto second = static_cast<int>(a[1]);
  // No engine has a file with a negative number.
  const bool is_own_file = first < 0 || (first != STDIN_FILENO && host.descriptors().IsOwn(first));
  const bool is_output = first == STDOUT_FILENO || first == STDERR_FILENO;
  switch (call.number) {
    case SYS_write:
    case SYS_writev:
      return is_own_file || is_output;
    case SYS_fstat:
    case SYS_newfstatat:
    case SYS_statx:
    case SYS_fcntl:
      return first < 0 || (!Descriptors::IsVirtual(first) && host.descriptors().IsOpen(first));
    case SYS_close:  // libqb does both to descriptor 0 whenever it cannot make its socket
    case SYS_shutdown:
      return is_own_file || first == STDIN_FILENO;
    case SYS_ioctl:  // isatty(3); only a world may have a terminal as its standard output
      return second == TCGETS && (is_own_file || first == STDERR_FILENO);
    case SYS_mmap:
      return (a[3] & MAP_ANONYMOUS) != 0 || host.descriptors().IsOwn(static_cast<int>(a[4]));
    case SYS_munmap:
    case SYS_mremap:
      return !IsInClientMapping(host, PointerIn(a[0]));
    case SYS_prlimit64:  // virtual descriptors would ignore a new limit
      return first == 0 && a[2] == 0;
    case SYS_prctl:
      return IsListed(first, {PR_GET_NAME, PR_SET_NAME, PR_SET_VMA});
    case SYS_futex:
      return (second & FUTEX_CMD_MASK) == FUTEX_WAKE;
    case SYS_tgkill:  // by abort(3)
      return a[2] == SIGABRT;
    default:
      return IsListed(call.number, kAlwaysExact) ||
             (is_own_file && IsListed(call.number, kExactOnOwnFile));
  }
}

bool IsInSanitizer(const void* code) {
  Dl_info file = {};
  return dladdr(code, &file) != 0 && IsSanitizerRuntime(file.dli_fname);
}

// NeedWorld keeps only a view of the text. This does not allocate, as malloc may be the caller.
[[noreturn]] void NeedWorldFor(VirtualHost& host, std::string_view begin, std::string_view end) {
  static std::array<char, 256> text;
  size_t size = begin.copy(text.data(), text.size());
  size += end.copy(text.data() + size, text.size() - size);
  host.NeedWorld({text.data(), size});
}

}  // namespace

void RequireExactCall(VirtualHost& host, const RealSystemCall& call, const void* code) {
  if (!host.must_be_exact()) return;
  const HarnessScope harness;
  const int before = errno;
  const auto& a = call.arguments;
  const bool has_directory = IsListed(call.number, kExactOnPathInDirectory);
  const char* const path = has_directory                         ? PointerIn(a[1])
                           : IsListed(call.number, kExactOnPath) ? PointerIn(a[0])
                                                                 : nullptr;
  const bool has_path = path != nullptr && path[0] != '\0';
  const bool is_exact = has_path
                            ? IsExactPath(has_directory ? static_cast<int>(a[0]) : AT_FDCWD, path)
                            : IsExactCall(host, call);
  if (!is_exact && !IsInSanitizer(code)) {
    if (has_path) NeedWorldFor(host, "the file ", path);
    if (call.number == SYS_close) RequireExactDescriptor(host, static_cast<int>(a[0]), "close");
    NeedWorldFor(host, call.Name(), " as a real system call");
  }
  errno = before;
}

void RequireExactDescriptor(VirtualHost& host, int fd, std::string_view call) {
  if (!host.must_be_exact() || fd < 0 || host.descriptors().Find(fd) != nullptr) return;
  const HarnessScope harness;
  if (!host.descriptors().IsOpen(fd)) NeedWorldFor(host, call, " of a descriptor that is not open");
}

bool IsExactMutex(const pthread_mutex_t& mutex) {
  // Bits of glibc. The type is normal, recursive, error-checking or adaptive.
  constexpr int kType = 3;
  constexpr int kProcessShared = 128;
  constexpr int kElision = 256 | 512;
  return (mutex.__data.__kind & ~(kType | kProcessShared | kElision)) == 0;
}

bool IsExactLock(const pthread_rwlock_t& lock) {
  return lock.__data.__flags == PTHREAD_RWLOCK_PREFER_READER_NP;
}

// The harness runs on the thread's stack too, so a small one would overflow too early.
bool AreExactAttributes(const pthread_attr_t& attributes) {
  const auto describe = [](const pthread_attr_t& of) {
    void* stack = nullptr;
    size_t size = 0;
    size_t guard = 0;
    int inherits = 0;
    cpu_set_t processors;
    pthread_attr_getstack(&of, &stack, &size);
    const bool has_stack = reinterpret_cast<uintptr_t>(stack) + size != 0;
    pthread_attr_getstacksize(&of, &size);
    pthread_attr_getguardsize(&of, &guard);
    pthread_attr_getinheritsched(&of, &inherits);
    pthread_attr_getaffinity_np(&of, sizeof processors, &processors);
    return std::tuple(has_stack, size, guard, inherits, CPU_COUNT(&processors));
  };
  pthread_attr_t usual;
  pthread_attr_init(&usual);
  const bool is_usual = describe(attributes) == describe(usual);
  pthread_attr_destroy(&usual);
  return is_usual;
}

bool IsExactSignal(int signal) {
  return signal >= SIGRTMIN ||
         IsListed(signal, {SIGHUP,  SIGINT,    SIGQUIT, SIGUSR1,  SIGUSR2, SIGPIPE, SIGALRM,
                           SIGTERM, SIGSTKFLT, SIGCHLD, SIGCONT,  SIGTSTP, SIGTTIN, SIGTTOU,
                           SIGURG,  SIGVTALRM, SIGPROF, SIGWINCH, SIGIO,   SIGPWR});
}

bool IsExactClock(clockid_t clock) {
  return IsListed(clock, {CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_MONOTONIC_RAW,
                          CLOCK_REALTIME_COARSE, CLOCK_MONOTONIC_COARSE, CLOCK_BOOTTIME});
}

}  // namespace host
}  // namespace cmapsim
