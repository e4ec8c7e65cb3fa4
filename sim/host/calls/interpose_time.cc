// Clocks, sleeping, random numbers, logging and the end of the process: see interposed.inc.
#include <sys/random.h>
#include <sys/times.h>
#include <syslog.h>

#include <algorithm>
#include <cerrno>
#include <cstdarg>
#include <cstdint>
#include <cstring>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {
namespace {

bool IsRealtime(clockid_t clock) {
  return clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI || IsRealtimeTimer(clock);
}

bool IsCoarse(clockid_t clock) {
  return clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE;
}

// Adds the jumps that faults have made to the time of a real clock.
Nanos Jumped(Nanos real_ns) { return real_ns + RealClockJump(); }

// Numbers below 0 are clocks of a process or thread (clock_getcpuclockid(3)).
bool IsProcessor(clockid_t clock) {
  return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
}

Nanos ClockNow(VirtualHost& host, clockid_t clock) {
  if (IsProcessor(clock)) return host.time().Worked();
  return IsRealtime(clock) ? host.time().RealtimeNow() : host.Now() + kMonotonicStart;
}

// `left_ns` gets the rest of the sleep if a signal's handler ended it. A sleep is never resumed
// after a handler (signal(7)).
template <typename Duration, typename RealCall>
auto SleepClient(LibcCall id, Duration duration, Nanos& left_ns, RealCall real)
    -> decltype(real(size_t{0})) {
  using Result = decltype(real(size_t{0}));
  if (t_client == Caller::kNone) return real(0);
  if (t_client == Caller::kReal) {
    const Nanos traced_ns = InWorld() ? std::max<Nanos>(0, duration()) : 0;
    return OnRealHost(id, real, &traced_ns);
  }
  HostCall call(id);
  const Nanos duration_ns = std::max<Nanos>(0, duration());
  if (call.struck.error != 0) {
    return static_cast<Result>(call.Return(duration_ns, -call.struck.error));
  }
  const Nanos until_ns = call.host.Now() + duration_ns;
  const Woken woken =
      call.host.waits().Sleep(until_ns, LibcCallName(id).data(), OnSignal::kInterrupt);
  if (woken == Woken::kTimeout) return static_cast<Result>(call.Return(duration_ns, 0));
  left_ns = std::max<Nanos>(0, until_ns - call.host.Now());
  return static_cast<Result>(call.Return(duration_ns, -EINTR));
}

// The error of clock_nanosleep(2) for this clock and time, or 0.
int SleepProblem(clockid_t clock, const struct timespec& when) {
  if (!IsClock(clock) || clock == CLOCK_THREAD_CPUTIME_ID) return EINVAL;
  if (IsCoarse(clock) || clock == CLOCK_MONOTONIC_RAW) return ENOTSUP;
  return IsTime(when) ? 0 : EINVAL;
}

[[noreturn]] void EndRun(int status) {
  Program* const program = CurrentHost()->program();
  SetClient(Caller::kNone);
  if (program != nullptr) program->ExitNow(status);
  char detail[32];
  const int length = snprintf(detail, sizeof detail, "%d", status & 0xff);
  CurrentHost()->End(EndingKind::kExit, {detail, static_cast<size_t>(length)});
}

}  // namespace

int GetResolution(VirtualHost& /*host*/, clockid_t clock, struct timespec* out) {
  constexpr Nanos kTickOfDebian = 4 * kMillisecond;
  if (!IsClock(clock)) {
    errno = EINVAL;
    return -1;
  }
  if (out != nullptr) *out = {0, IsCoarse(clock) ? kTickOfDebian : 1};
  return 0;
}

// Random numbers --------------------------------------------------------------------------------

void DrawBytes(VirtualHost& host, void* out, size_t size) {
  auto* bytes = static_cast<char*>(out);
  while (size > 0) {
    const uint64_t number = host.client_random().Next();
    const size_t part = std::min(size, sizeof number);
    std::memcpy(bytes, &number, part);
    bytes += part;
    size -= part;
  }
}

ssize_t DrawBytes(VirtualHost& host, void* out, size_t size, unsigned /*flags*/) {
  DrawBytes(host, out, size);
  return static_cast<ssize_t>(size);
}

int DrawEntropy(VirtualHost& host, void* out, size_t size) {
  constexpr size_t kMost = 256;  // getentropy(3)
  if (size > kMost) {
    errno = EIO;
    return -1;
  }
  DrawBytes(host, out, size);
  return 0;
}

uint32_t DrawWord(VirtualHost& host) { return static_cast<uint32_t>(host.client_random().Next()); }
int DrawInt(VirtualHost& host) { return static_cast<int>(DrawWord(host) & 0x7fffffff); }
long DrawLong(VirtualHost& host) { return DrawInt(host); }
uint32_t DrawBelow(VirtualHost& host, uint32_t bound) {
  return bound < 2 ? 0 : static_cast<uint32_t>(host.client_random().Below(bound));
}

}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int clock_gettime(clockid_t clock, struct timespec* out) noexcept {
  return OnHost(
      LibcCall::clock_gettime, clock,
      [&](HostCall& call) {
        if (!IsClock(clock)) return -EINVAL;
        call.host.PassReading();
        *out = ToTimespec(ClockNow(call.host, clock));
        return 0;
      },
      [&](size_t) {
        const int result = Real().clock_gettime(clock, out);
        if (t_client == Caller::kReal && result == 0 && IsRealtime(clock)) {
          *out = ToTimespec(Jumped(out->tv_sec * kSecond + out->tv_nsec));
        }
        return result;
      });
}

int gettimeofday(struct timeval* out, void* zone) noexcept {
  return OnHost(
      LibcCall::gettimeofday, 0,
      [&](HostCall& call) {
        call.host.PassReading();
        const Nanos now_ns = ClockNow(call.host, CLOCK_REALTIME);
        *out = ToTimeval(now_ns);
        return 0;
      },
      [&](size_t) {
        const int result = Real().gettimeofday(out, zone);
        if (t_client == Caller::kReal && result == 0) {
          const Nanos now_ns = Jumped(out->tv_sec * kSecond + out->tv_usec * kMicrosecond);
          *out = ToTimeval(now_ns);
        }
        return result;
      });
}

time_t time(time_t* out) noexcept {
  return OnHost(
      LibcCall::time, 0,
      [&](HostCall& call) {
        call.host.PassReading();
        const time_t now = ClockNow(call.host, CLOCK_REALTIME) / kSecond;
        if (out != nullptr) *out = now;
        return now;
      },
      [&](size_t) {
        if (t_client != Caller::kReal) return Real().time(out);
        const time_t now = Real().time(nullptr) + RealClockJump() / kSecond;
        if (out != nullptr) *out = now;
        return now;
      });
}

// The following functions read the clocks of clock_gettime, and count as clock_gettime.

int timespec_get(struct timespec* out, int base) noexcept {
  if (!InClient()) return Real().timespec_get(out, base);
  if (base != TIME_UTC) return 0;
  return clock_gettime(CLOCK_REALTIME, out) == 0 ? base : 0;
}

clock_t clock() noexcept {
  if (!InClient()) return Real().clock();
  struct timespec now = {};
  if (clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now) != 0) return -1;
  return (now.tv_sec * kSecond + now.tv_nsec) / (kSecond / CLOCKS_PER_SEC);
}

clock_t times(struct tms* out) noexcept {
  if (!InClient()) return Real().times(out);
  constexpr Nanos kTick = kSecond / 100;  // sysconf(_SC_CLK_TCK)
  struct timespec now = {};
  if (clock_gettime(CLOCK_MONOTONIC, &now) != 0) return -1;
  if (out != nullptr) *out = {CurrentHost()->time().Worked() / kTick, 0, 0, 0};
  return (now.tv_sec * kSecond + now.tv_nsec) / kTick;
}

int nanosleep(const struct timespec* duration, struct timespec* left) {
  const bool virtual_world = InClient();
  if (virtual_world && !IsTime(*duration)) return Refuse(LibcCall::nanosleep, 0);
  Nanos left_ns = 0;
  const int result = SleepClient(
      LibcCall::nanosleep, [&] { return duration == nullptr ? 0 : ToNanos(*duration); }, left_ns,
      [&](size_t) { return Real().nanosleep(duration, left); });
  if (virtual_world && left != nullptr) *left = ToTimespec(left_ns);
  return result;
}

// Returns the error and leaves errno alone.
int clock_nanosleep(clockid_t clock, int flags, const struct timespec* when,
                    struct timespec* left) {
  const int before = errno;
  const bool virtual_world = InClient();
  const int problem = virtual_world ? SleepProblem(clock, *when) : 0;
  if (problem != 0) {
    const int refused = Refuse(LibcCall::clock_nanosleep, 0, problem) == 0 ? 0 : errno;
    errno = before;
    return refused;
  }
  Nanos left_ns = 0;
  const int result = SleepClient(
      LibcCall::clock_nanosleep,
      [&] {
        const Nanos when_ns = when == nullptr ? 0 : ToNanos(*when);
        if ((flags & TIMER_ABSTIME) == 0) return when_ns;
        if (virtual_world) return when_ns - ClockNow(*CurrentHost(), clock);
        struct timespec now = {};
        Real().clock_gettime(clock, &now);
        return when_ns - ToNanos(now);
      },
      left_ns,
      [&](size_t) {
        errno = Real().clock_nanosleep(clock, flags, when, left);
        return errno == 0 ? 0 : -1;
      });
  const int error = result == 0 ? 0 : errno;
  errno = before;
  if (virtual_world && left != nullptr && (flags & TIMER_ABSTIME) == 0) *left = ToTimespec(left_ns);
  return error;
}

int usleep(useconds_t duration_us) {
  Nanos left_ns = 0;
  return SleepClient(
      LibcCall::usleep, [&] { return duration_us * kMicrosecond; }, left_ns,
      [&](size_t) { return Real().usleep(duration_us); });
}

// Returns the whole seconds that are left of the sleep.
unsigned sleep(unsigned duration_s) {
  Nanos left_ns = 0;
  const unsigned result = SleepClient(
      LibcCall::sleep, [&] { return duration_s * kSecond; }, left_ns,
      [&](size_t) { return Real().sleep(duration_s); });
  return left_ns > 0 ? static_cast<unsigned>(left_ns / kSecond) : result;
}

void vsyslog(int priority, const char* format, va_list arguments) {
  if (!InClient()) Real().vsyslog(priority, format, arguments);
}
void __vsyslog_chk(int priority, int, const char* format, va_list arguments) {
  vsyslog(priority, format, arguments);
}
void syslog(int priority, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsyslog(priority, format, arguments);
  va_end(arguments);
}
void __syslog_chk(int priority, int, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsyslog(priority, format, arguments);
  va_end(arguments);
}

void exit(int status) noexcept {
  if (InProgram()) CurrentHost()->program()->Exit(status);
  if (InClient()) EndRun(status);
  NoteExit();
  Real().exit(status);
  __builtin_unreachable();
}
void _exit(int status) {
  if (InClient()) EndRun(status);
  Real()._exit(status);
  __builtin_unreachable();
}
void quick_exit(int status) noexcept {
  if (InProgram()) CurrentHost()->program()->QuickExit(status);
  if (InClient()) EndRun(status);
  Real().quick_exit(status);
  __builtin_unreachable();
}

}  // extern "C"
