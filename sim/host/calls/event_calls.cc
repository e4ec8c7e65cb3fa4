// Makes pipes and the files of event_files.h, and sets timers.
#include <memory>

#include "sim/host/calls/carry_out.h"
#include "sim/host/files/event_files.h"
#include "sim/host/files/pipe.h"

namespace cmapsim {
inline namespace host {
namespace {

// pipe2, eventfd, signalfd and timerfd_create all use the same values for these two flags.
constexpr int kOpenFlags = O_NONBLOCK | O_CLOEXEC;

}  // namespace

int OpenPipe(VirtualHost& host, int* fds, int flags) {
  if ((flags & O_DIRECT) != 0) host.NeedWorld("pipe2 with O_DIRECT");
  if ((flags & ~kOpenFlags) != 0) return -EINVAL;
  if (fds == nullptr) return -EFAULT;
  auto [reading, writing] = PipeEnd::MakePipe();
  if (host.descriptors().open_count() + 2 > Descriptors::kMost) return -EMFILE;
  reading->is_internal = writing->is_internal = true;
  fds[0] = host.descriptors().Open(std::move(reading), flags);
  fds[1] = host.descriptors().Open(std::move(writing), flags);
  return 0;
}

int OpenEventFile(VirtualHost& host, unsigned count, int flags) {
  if ((flags & ~(kOpenFlags | EFD_SEMAPHORE)) != 0) return -EINVAL;
  auto file = std::make_unique<EventFile>(count, (flags & EFD_SEMAPHORE) != 0);
  file->is_internal = true;
  return host.descriptors().Open(std::move(file), flags);
}

int OpenSignalFile(VirtualHost& host, int fd, const sigset_t* signals, int flags) {
  if (signals == nullptr) return -EFAULT;
  if ((flags & ~kOpenFlags) != 0) return -EINVAL;
  if (fd == -1) {
    return host.descriptors().Open(
        std::make_unique<SignalFile>(host.signals(), host.tasks(), MaskOf(*signals)), flags);
  }
  if (fd >= 0 && !Descriptors::IsVirtual(fd)) host.NeedWorld("signalfd for a real descriptor");
  VirtualFile* const file = host.descriptors().Find(fd);
  if (file == nullptr) return -EBADF;
  if (file->As<SignalFile>() == nullptr) return -EINVAL;
  file->As<SignalFile>()->SetSignals(MaskOf(*signals));
  return fd;
}

int OpenTimer(VirtualHost& host, clockid_t clock, int flags) {
  if (clock == CLOCK_REALTIME_ALARM || clock == CLOCK_BOOTTIME_ALARM)
    host.NeedWorld("timerfd_create with an alarm clock");
  if ((flags & ~kOpenFlags) != 0 || (!IsWaitClock(clock) && clock != CLOCK_BOOTTIME))
    return -EINVAL;
  return host.descriptors().Open(std::make_unique<TimerFile>(host.time(), clock), flags);
}

int GetTimer(VirtualFile& file, itimerspec* out) {
  const auto* const timer = file.As<TimerFile>();
  if (timer == nullptr) return -EINVAL;
  if (out != nullptr)
    *out = {ToTimespec(timer->interval_ns()), ToTimespec(timer->TimeUntilExpiration())};
  return 0;
}

// An absolute time is converted now, so the timer does not follow a later jump of the clock.
int SetTimer(VirtualHost& host, VirtualFile& file, int flags, itimerspec value, itimerspec* old) {
  if ((flags & TFD_TIMER_CANCEL_ON_SET) != 0) host.NeedWorld("TFD_TIMER_CANCEL_ON_SET");
  if ((flags & ~TFD_TIMER_ABSTIME) != 0 || !IsTime(value.it_value) || !IsTime(value.it_interval))
    return -EINVAL;
  if (const int error = GetTimer(file, old)) return error;
  TimerFile& timer = *file.As<TimerFile>();
  const clockid_t clock = timer.clock() == CLOCK_BOOTTIME ? CLOCK_MONOTONIC : timer.clock();
  const Nanos time_ns = ToNanos(value.it_value);
  const Nanos due_ns =
      flags == 0 ? host.Now() + time_ns : Deadline{&value.it_value, clock}.ToVirtualTime(host);
  timer.Set(time_ns == 0 ? kForever : due_ns, ToNanos(value.it_interval));
  return 0;
}

}  // namespace host
}  // namespace cmapsim
