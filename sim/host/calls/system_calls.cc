// syscall(2). GLib, C++ and Rust call futex(2) through it for their locks, so futexes are
// simulated. Most other calls go to Linux: for a library only if they do not concern the virtual
// host, and for a fuzzed client only if they are harmless.
#include <linux/futex.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <climits>
#include <string>

#include "sim/host/calls/carry_out.h"

namespace cmapsim {
inline namespace host {
namespace {

// Returns the result or -errno. No fault can hit it, so it is not counted.
long Futex(VirtualHost& host, const uint32_t* word, int operation, uint32_t value,
           const timespec* time, uint32_t bits) {
  const int command = operation & FUTEX_CMD_MASK;
  if (reinterpret_cast<uintptr_t>(word) % sizeof *word != 0) return -EINVAL;
  if (command == FUTEX_WAKE) {
    long woken = 0;
    while (woken < value && host.waits().Unpark(word, false)) ++woken;
    return woken;
  }
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET)
    host.NeedWorld("a futex operation other than wait and wake");
  if (!IsTimeout(time) || (command == FUTEX_WAIT_BITSET && bits == 0)) return -EINVAL;
  if (*word != value) return -EAGAIN;
  const clockid_t clock =
      (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  const Nanos deadline_ns = command == FUTEX_WAIT ? host.time().After(TimeoutOf(time))
                                                  : Deadline{time, clock}.ToVirtualTime(host);
  const OnSignal on_signal =
      host.must_be_exact() ? RestartsUnless(host, time != nullptr) : OnSignal::kResume;
  const WakeReason woken =
      host.waits().Park(word, deadline_ns, "futex", on_signal, EndedBy::kProgram);
  if (woken == WakeReason::kInterrupted) return -EINTR;
  return woken == WakeReason::kTimeout ? -ETIMEDOUT : 0;
}

bool TakesDescriptor(long number) {
  constexpr long kCalls[] = {SYS_read,       SYS_write,       SYS_readv,          SYS_writev,
                             SYS_close,      SYS_fcntl,       SYS_ioctl,          SYS_epoll_ctl,
                             SYS_epoll_wait, SYS_epoll_pwait, SYS_timerfd_settime};
  return std::ranges::count(kCalls, number) > 0;
}

// Tells whether the call needs nothing that the virtual host simulates: descriptors, shared files,
// time, signals or threads.
bool NeedsNoSimulation(const RealSystemCall& call) {
  constexpr long kAlways[] = {
      SYS_getppid,           SYS_getuid,    SYS_geteuid,   SYS_getgid,    SYS_getegid,   SYS_uname,
      SYS_sysinfo,           SYS_getcpu,    SYS_getrusage, SYS_getrlimit, SYS_prlimit64, SYS_prctl,
      SYS_sched_getaffinity, SYS_getrandom, SYS_madvise,   SYS_mprotect,  SYS_membarrier};
  const auto& a = call.arguments;
  const auto first = static_cast<int>(a[0]);
  if (call.number == SYS_openat) {
    SetClient(Caller::kClient);
    const bool is_virtual = IsVirtual(first, reinterpret_cast<const char*>(a[1]));
    SetClient(Caller::kHarness);
    return !is_virtual;
  }
  if (call.number == SYS_read || call.number == SYS_write || call.number == SYS_close)
    return !Descriptors::IsVirtual(first);
  return std::ranges::count(kAlways, call.number) > 0;
}

long MakeRawCallForLibrary(VirtualHost& host, const RealSystemCall& call) {
  if (NeedsNoSimulation(call)) return call.Make();
  // SIGKILL and SIGSTOP cannot be handled or blocked, so nothing of the simulation affects them,
  // and they can be sent to the real process.
  if (call.number == SYS_kill && call.arguments[0] == kClientPid &&
      (call.arguments[1] == SIGKILL || call.arguments[1] == SIGSTOP))
    return RealSystemCall{SYS_kill, {Real().getpid(), call.arguments[1]}}.Make();
  static auto& how = *new std::string;
  host.NeedWorldForBypass(how.assign(call.Name()).append(" as a raw system call"));
}

}  // namespace

long CarryOutSystemCall(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  if (call.number == SYS_futex) {
    return Futex(host, reinterpret_cast<const uint32_t*>(a[0]), static_cast<int>(a[1]),
                 static_cast<uint32_t>(a[2]), reinterpret_cast<const timespec*>(a[3]),
                 static_cast<uint32_t>(a[5]));
  }
  if (call.number == SYS_getpid) return host.processes().own();
  if (call.number == SYS_gettid) return ThreadId(host);
  if (host.code() != ClientCode::kFuzzTarget) return MakeRawCallForLibrary(host, call);
  if (call.number == SYS_getrandom && a[0] != 0)
    return RandomBytes(host, reinterpret_cast<void*>(a[0]), static_cast<size_t>(a[1]));
  const auto clock = static_cast<clockid_t>(a[0]);
  if (call.number != SYS_clock_gettime || !IsClock(clock) || a[1] == 0) {
    RequireExactCall(host, call);
    return MakeSystemCallIfHarmless(host, call);
  }
  *reinterpret_cast<timespec*>(a[1]) = ToTimespec(ReadClock(host, clock));
  return 0;
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" long syscall(long number, ...) noexcept {
  std::array<long, 6> a;
  va_list arguments;
  va_start(arguments, number);
  for (long& each : a) each = va_arg(arguments, long);
  va_end(arguments);
  if (InClient() && g_host->descriptors().has_inherited()) {
    const auto first = static_cast<int>(a[0]);
    if (number == SYS_close) return close(first);
    if (number == SYS_close_range)
      return CloseRange(*g_host, first, static_cast<unsigned>(a[1]), static_cast<int>(a[2]));
  }
  if (IsVirtualFd(static_cast<int>(a[0])) && TakesDescriptor(number) && !g_host->has_idle_machine())
    g_host->NeedWorld("syscall with a descriptor");
  if (!InClient()) return Real().syscall(number, a[0], a[1], a[2], a[3], a[4], a[5]);
  const int before = errno;
  SetClient(Caller::kHarness);
  const long result = CarryOutSystemCall(*g_host, {number, a});
  SetClient(Caller::kClient);
  errno = result < 0 ? static_cast<int>(-result) : before;
  return result < 0 ? -1 : result;
}
