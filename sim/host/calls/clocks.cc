// Reads clocks, and sleeps.
#include <dlfcn.h>

#include <algorithm>

#include "sim/host/calls/carry_out.h"

namespace cmapsim {
inline namespace host {
namespace {

timespec g_probe;
const void* g_interceptor = nullptr;  // where a sanitizer passes on the client's clock_gettime

Nanos ClockNow(VirtualHost& host, clockid_t clock) {
  // Numbers below 0 are clocks of a process or thread (clock_getcpuclockid(3)).
  if (clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0)
    return host.time().ProcessorTime();
  return host.Now() + (IsRealtime(clock) ? host.time().RealtimeStart() : kMonotonicStart);
}

}  // namespace

// The plan's `clock: {reading}` lets a reading take time.
Nanos ReadClock(VirtualHost& host, clockid_t clock) {
  host.RequireExact(IsExactClock(clock), "this clock");
  if (host.time().reading_ns() != 0) host.waits().Work(host.Now() + host.time().ReadingStep());
  return ClockNow(host, clock);
}

void FindClockInterceptor() {
  void* const first = dlsym(RTLD_DEFAULT, "clock_gettime");
  reinterpret_cast<int (*)(clockid_t, timespec*)>(first)(CLOCK_MONOTONIC, &g_probe);
  Dl_info caller = {};
  Dl_info ours = {};
  if (dladdr(g_interceptor, &caller) == 0 || dladdr(&g_probe, &ours) == 0 ||
      caller.dli_fbase == ours.dli_fbase)
    g_interceptor = nullptr;
}

int GetTime(clockid_t clock, timespec* out) {
  HostCall call(LibcCall::clock_gettime);
  const int64_t result = call.RunUnlessFaultInjected([&] {
    if (!IsClock(clock)) return -EINVAL;
    *out = ToTimespec(ReadClock(call.host, clock));
    return 0;
  });
  return static_cast<int>(call.Return(clock, result));
}

int GetTimeOfDay(VirtualHost& host, timeval* out, struct timezone* zone) {
  const timeval now = ToTimeval(ReadClock(host, CLOCK_REALTIME));
  if (out != nullptr) *out = now;
  if (zone != nullptr) *zone = {};
  return 0;
}

time_t ReadSeconds(VirtualHost& host, time_t* out) {
  const time_t now = ReadClock(host, CLOCK_REALTIME) / kSecond;
  if (out != nullptr) *out = now;
  return now;
}

int GetResolution(clockid_t clock, timespec* out) {
  constexpr Nanos kTickOfDebian = 4 * kMillisecond;
  if (!IsClock(clock)) return FailWithErrno(EINVAL);
  const bool is_coarse = clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE;
  if (out != nullptr) *out = {0, is_coarse ? kTickOfDebian : 1};
  return 0;
}

Nanos DurationOf(VirtualHost& host, clockid_t clock, int flags, const timespec* when) {
  if (!IsClock(clock) || clock == CLOCK_THREAD_CPUTIME_ID) return -EINVAL;
  if (!IsWaitClock(clock) && clock != CLOCK_BOOTTIME)
    host.NeedWorld("clock_nanosleep with this clock");
  const Nanos from_ns = (flags & TIMER_ABSTIME) != 0 ? ClockNow(host, clock) : 0;
  const Nanos when_ns = TimeoutOrError(when);
  return when_ns < 0 ? when_ns : std::max<Nanos>(when_ns - from_ns, 0);
}

// A signal handler always ends a sleep, even with SA_RESTART (signal(7)).
int Sleep(HostCall& call, Nanos duration_ns, timespec* left) {
  if (duration_ns < 0) return duration_ns == -EINVAL ? -EINVAL : -EFAULT;
  const Nanos until_ns = call.host.Now() + duration_ns;
  const WakeReason woken =
      call.host.waits().Sleep(until_ns, LibcCallName(call.id).data(), OnSignal::kInterrupt);
  if (woken == WakeReason::kTimeout) return 0;
  if (left != nullptr) *left = ToTimespec(std::max<Nanos>(until_ns - call.host.Now(), 0));
  return -EINTR;
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int clock_gettime(clockid_t clock, timespec* out) noexcept {
  const void* const caller = __builtin_return_address(0);
  if (out == &g_probe) g_interceptor = caller;
  if (!InClient() || (g_interceptor != nullptr && caller != g_interceptor))
    return Real().clock_gettime(clock, out);
  return GetTime(clock, out);
}

// Returns the whole seconds that are left of the sleep.
unsigned sleep(unsigned duration_s) {
  if (!InClient()) return Real().sleep(duration_s);
  HostCall call(LibcCall::sleep);
  timespec left = {duration_s, 0};
  const int64_t result =
      call.RunUnlessFaultInjected([&] { return Sleep(call, duration_s * kSecond, &left); });
  return call.Return(duration_s * kSecond, result) == 0 ? 0 : static_cast<unsigned>(left.tv_sec);
}

}  // extern "C"
