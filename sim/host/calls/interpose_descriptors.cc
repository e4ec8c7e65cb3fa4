// Opens, duplicates, controls and closes descriptors of every kind except sockets. See
// interposed.inc.
#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <cstdarg>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/socket_calls.h"
#include "sim/host/files/event_files.h"
#include "sim/host/files/pair_files.h"
#include "sim/host/guest/needs_world.h"
#include "sim/host/machine/timer_settings.h"

namespace cmapsim::inline host {

int OpenPipe(VirtualHost& host, int* fds, int flags) {
  NeedWorld(host);
  if ((flags & ~(O_CLOEXEC | O_NONBLOCK)) != 0) return -EINVAL;
  return OpenPair(host.descriptors(), MakePipe(), flags, fds);
}
int OpenPipe(VirtualHost& host, int* fds) { return OpenPipe(host, fds, 0); }

int OpenSocketPair(VirtualHost& host, int domain, int type, int protocol, int* fds) {
  NeedWorld(host);
  const int kind = type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
  if (domain != AF_UNIX)
    return domain == AF_INET || domain == AF_INET6 ? -EOPNOTSUPP : -EAFNOSUPPORT;
  if (protocol != 0 && protocol != AF_UNIX) return -EPROTONOSUPPORT;
  if (kind != SOCK_STREAM && kind != SOCK_DGRAM && kind != SOCK_SEQPACKET) {
    return kind < 0 || kind > SOCK_PACKET ? -EINVAL : -ESOCKTNOSUPPORT;
  }
  return OpenPair(host.descriptors(), MakeSocketPair(kind), type, fds);
}

int OpenEventCounter(VirtualHost& host, unsigned count, int flags) {
  NeedWorld(host);
  if ((flags & ~(EFD_SEMAPHORE | EFD_CLOEXEC | EFD_NONBLOCK)) != 0) return -EINVAL;
  return OpenObject(host.descriptors(),
                    std::make_unique<EventCounter>(count, (flags & EFD_SEMAPHORE) != 0), flags);
}

// timerfd ---------------------------------------------------------------------------------------

int OpenTimer(VirtualHost& host, clockid_t clock, int flags) {
  NeedWorld(host);
  if (!IsTimerClock(clock) || (flags & ~(TFD_CLOEXEC | TFD_NONBLOCK)) != 0) return -EINVAL;
  return OpenObject(host.descriptors(),
                    std::make_unique<TimerFile>(host.clock(), host.timers(), clock), flags);
}

namespace {

// If the descriptor is no timer, returns null and sets `error`.
TimerFile* FindTimer(VirtualHost& host, int fd, int& error) {
  const Descriptor* const d = host.descriptors().Find(fd);
  error = d == nullptr ? -EBADF : -EINVAL;
  return d == nullptr ? nullptr : dynamic_cast<TimerFile*>(d->object.get());
}

struct itimerspec Setting(const TimerFile& timer) {
  return ToSetting(timer.interval_ns(), timer.Left());
}

}  // namespace

int SetTimer(VirtualHost& host, int fd, int flags, const struct itimerspec* value,
             struct itimerspec* old) {
  int error = 0;
  TimerFile* const timer = FindTimer(host, fd, error);
  if (timer == nullptr) return error;
  if ((flags & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)) != 0) return -EINVAL;
  if (!IsTime(value->it_value) || !IsTime(value->it_interval)) return -EINVAL;
  if (old != nullptr) *old = Setting(*timer);
  Nanos at_ns = ToNanos(value->it_value);
  if (at_ns == 0) {
    timer->Set(TimerFile::kNever, 0);
    return 0;
  }
  if ((flags & TFD_TIMER_ABSTIME) == 0) {
    at_ns += host.Now();
  } else {
    at_ns -= IsRealtimeTimer(timer->clock()) ? host.clock().RealtimeStart() : kMonotonicStart;
    at_ns = std::max<Nanos>(at_ns, 0);
  }
  timer->Set(at_ns, ToNanos(value->it_interval));
  return 0;
}

int GetTimer(VirtualHost& host, int fd, struct itimerspec* value) {
  int error = 0;
  const TimerFile* const timer = FindTimer(host, fd, error);
  if (timer == nullptr) return error;
  *value = Setting(*timer);
  return 0;
}

// signalfd --------------------------------------------------------------------------------------

int OpenSignalFile(VirtualHost& host, int fd, const sigset_t* mask, int flags) {
  NeedWorld(host);
  if ((flags & ~(SFD_CLOEXEC | SFD_NONBLOCK)) != 0) return -EINVAL;
  if (fd == -1) {
    return OpenObject(host.descriptors(),
                      std::make_unique<SignalFile>(host.signals(), MaskOf(*mask)), flags);
  }
  const Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  auto* const file = dynamic_cast<SignalFile*>(d->object.get());
  if (file == nullptr) return -EINVAL;
  file->SetWanted(MaskOf(*mask));
  return fd;
}

// Duplicates, and closing -----------------------------------------------------------------------

int DuplicateDescriptor(VirtualHost& host, int fd) {
  return DuplicateDescriptor(host, fd, 0, false);
}

int CloseRange(VirtualHost& host, unsigned first, unsigned last, int flags) {
  constexpr int kOnExec = 1 << 2;  // CLOSE_RANGE_CLOEXEC
  constexpr int kUnshare = 1 << 1;
  if (first > last || (flags & ~(kOnExec | kUnshare)) != 0) return -EINVAL;
  host.descriptors().CloseRange(first, last, (flags & kOnExec) != 0,
                                [&](int fd) { CloseDescriptor(host, fd); });
  return 0;
}

namespace {

// Carries out dup3, and dup2 with the flags -1.
template <typename RealCall>
int DuplicateOnHost(LibcCall id, int fd, int at, int flags, RealCall real) {
  const auto is_virtual = [](int number) { return CurrentHost()->descriptors().IsVirtual(number); };
  if (InClient() && !is_virtual(fd) && !is_virtual(at)) return real(0);
  if (InWorld() && !IsCounted(fd) && !IsCounted(at)) return real(0);
  const int result = OnHost(
      id, fd, [&](HostCall& call) { return DuplicateDescriptorAt(call.host, fd, at, flags); },
      real);
  if (result >= 0 && InWorld()) SetCounted(at, IsCounted(fd));
  return result;
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int fcntl(int fd, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  const long argument = va_arg(arguments, long);
  va_end(arguments);
  return OnDescriptor(
      LibcCall::fcntl, fd,
      [&](HostCall& call) { return ControlDescriptor(call.host, fd, command, argument); },
      [&](size_t) {
        const int result = Real().fcntl(fd, command, argument);
        const bool duplicates = command == F_DUPFD || command == F_DUPFD_CLOEXEC;
        if (duplicates && result >= 0 && InWorld()) SetCounted(result, IsCounted(fd));
        return result;
      });
}

int ioctl(int fd, unsigned long request, ...) noexcept {
  va_list arguments;
  va_start(arguments, request);
  void* const argument = va_arg(arguments, void*);
  va_end(arguments);
  return OnDescriptor(
      LibcCall::ioctl, fd,
      [&](HostCall& call) { return ControlDevice(call.host, fd, request, argument); },
      [&](size_t) { return Real().ioctl(fd, request, argument); });
}

int dup2(int fd, int at) noexcept {
  return DuplicateOnHost(LibcCall::dup2, fd, at, -1, [&](size_t) { return Real().dup2(fd, at); });
}

int dup3(int fd, int at, int flags) noexcept {
  return DuplicateOnHost(LibcCall::dup3, fd, at, flags,
                         [&](size_t) { return Real().dup3(fd, at, flags); });
}

// Returns 0 if all eight bytes were read, as the C library does.
int eventfd_read(int fd, eventfd_t* value) {
  if (!InClient()) return Real().eventfd_read(fd, value);
  return read(fd, value, sizeof *value) == sizeof *value ? 0 : -1;
}

int eventfd_write(int fd, eventfd_t value) {
  if (!InClient()) return Real().eventfd_write(fd, value);
  return write(fd, &value, sizeof value) == sizeof value ? 0 : -1;
}

void closefrom(int least) noexcept {
  close_range(static_cast<unsigned>(std::max(least, 0)), ~0U, 0);
}

}  // extern "C"
