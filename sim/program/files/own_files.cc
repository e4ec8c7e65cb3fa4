#include "sim/program/files/own_files.h"

#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <string_view>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/epoll.h"
#include "sim/host/machine/timer_settings.h"
#include "sim/program/files/event_files.h"
#include "sim/program/files/pair_files.h"

namespace cmapsim::inline program {
namespace {

// If the descriptor is no timer, returns null and sets `error`.
TimerFile* FindTimer(VirtualHost& host, int fd, int& error) {
  const Descriptor* const d = host.descriptors().Find(fd);
  error = d == nullptr ? -EBADF : -EINVAL;
  return d == nullptr ? nullptr : d->As<TimerFile>();
}

struct itimerspec Setting(const TimerFile& timer) {
  return ToSetting(timer.interval_ns(), timer.Left());
}

// The kernel's random numbers. A program's are drawn from the plan's seed, so that its runs are
// equal.
class RandomFile : public VirtualFile {
 public:
  short Readiness(const ClientThread&) override { return POLLIN | POLLOUT; }
  ssize_t Read(ClientThread&, char* out, size_t size, int) override {
    Random& random = CurrentHost()->client_random();
    std::generate_n(out, size, [&random] { return static_cast<char>(random.Next()); });
    return static_cast<ssize_t>(size);
  }
  ssize_t Write(std::string_view bytes) override { return static_cast<ssize_t>(bytes.size()); }
  int GoToKernel() override { return Real().open("/dev/urandom", O_RDWR | O_CLOEXEC); }
};

void PutInPlace(Descriptors& descriptors, const Descriptor& d, int real) {
  if (d.nonblocking) Real().fcntl(real, F_SETFL, O_NONBLOCK);
  for (int fd = Descriptors::kFirst; fd < descriptors.end(); ++fd) {
    if (descriptors.Find(fd) != &d) continue;
    Real().dup3(real, fd, descriptors.ClosesOnExec(fd) ? O_CLOEXEC : 0);
    descriptors.GiveToKernel(fd);
  }
  Real().close(real);
}

void ForgetGiven(Descriptors& descriptors) {
  descriptors.ForEach([](int, const Descriptor& d) {
    if (auto* const epoll = d.As<Epoll>()) epoll->FollowToKernel();
  });
  // Closes them only now, because closing one end of a pair earlier would also end the other.
  for (int fd = Descriptors::kFirst; fd < descriptors.end(); ++fd) {
    if (!descriptors.IsVirtual(fd) && descriptors.Find(fd) != nullptr) descriptors.Close(fd);
  }
}

}  // namespace

int OwnFiles::OpenPipe(int* fds, int flags) {
  if ((flags & ~(O_CLOEXEC | O_NONBLOCK)) != 0) return -EINVAL;
  return OpenPair(host_.descriptors(), MakePipe(), flags, fds);
}

int OwnFiles::OpenEventCounter(unsigned count, int flags) {
  if ((flags & ~(EFD_SEMAPHORE | EFD_CLOEXEC | EFD_NONBLOCK)) != 0) return -EINVAL;
  return host_.descriptors().Open(
      std::make_unique<EventCounter>(count, (flags & EFD_SEMAPHORE) != 0), flags);
}

int OwnFiles::OpenTimer(clockid_t clock, int flags) {
  if (!IsTimerClock(clock) || (flags & ~(TFD_CLOEXEC | TFD_NONBLOCK)) != 0) return -EINVAL;
  return host_.descriptors().Open(std::make_unique<TimerFile>(host_.time(), clock), flags);
}

int OwnFiles::SetTimer(int fd, int flags, const struct itimerspec* value, struct itimerspec* old) {
  int error = 0;
  TimerFile* const timer = FindTimer(host_, fd, error);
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
    at_ns += host_.Now();
  } else {
    at_ns -= IsRealtimeTimer(timer->clock()) ? host_.time().RealtimeStart() : kMonotonicStart;
    at_ns = std::max<Nanos>(at_ns, 0);
  }
  timer->Set(at_ns, ToNanos(value->it_interval));
  return 0;
}

int OwnFiles::GetTimer(int fd, struct itimerspec* value) {
  int error = 0;
  const TimerFile* const timer = FindTimer(host_, fd, error);
  if (timer == nullptr) return error;
  *value = Setting(*timer);
  return 0;
}

int OwnFiles::OpenSignalFile(int fd, const sigset_t* mask, int flags) {
  if ((flags & ~(SFD_CLOEXEC | SFD_NONBLOCK)) != 0) return -EINVAL;
  if (fd == -1) {
    return host_.descriptors().Open(std::make_unique<SignalFile>(host_.signals(), MaskOf(*mask)),
                                    flags);
  }
  const Descriptor* const d = host_.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  auto* const file = d->As<SignalFile>();
  if (file == nullptr) return -EINVAL;
  file->SetWanted(MaskOf(*mask));
  return fd;
}

void OwnFiles::RingTimer(int file) {
  const Descriptor* const d = host_.descriptors().FindNumber(file);
  if (d != nullptr && d->As<TimerFile>() != nullptr) d->As<TimerFile>()->Ring();
}

void OwnFiles::WakeSignalFiles() {
  host_.descriptors().ForEach([](int, const Descriptor& d) {
    if (SignalFile* const file = d.As<SignalFile>()) file->Wake(POLLIN);
  });
}

void OwnFiles::GiveToKernel() {
  Descriptors& descriptors = host_.descriptors();
  for (int number = Descriptors::kFirst; number < descriptors.end(); ++number) {
    Descriptor* const d = descriptors.FindNumber(number);
    if (d == nullptr) continue;
    const int real = d->object->GoToKernel();
    if (real >= 0) PutInPlace(descriptors, *d, real);
  }
  ForgetGiven(descriptors);
}

void ReplaceByReal(Descriptors& descriptors, const Descriptor& d, int real) {
  PutInPlace(descriptors, d, real);
  ForgetGiven(descriptors);
}

// Real files ------------------------------------------------------------------------------------

int OwnFiles::OpenReal(int folder, const char* path, int flags, mode_t mode) {
  const std::string_view name = path == nullptr ? "" : path;
  if (name == "/dev/urandom" || name == "/dev/random") {
    PlainCall call;
    return call.Leave(host_.descriptors().Open(std::make_unique<RandomFile>(), flags & O_CLOEXEC));
  }
  const bool writes = (flags & O_ACCMODE) != O_RDONLY;
  if (writes && (flags & O_TMPFILE) != O_TMPFILE) BeforeWrite(folder, path, (flags & O_TRUNC) != 0);
  const int fd = Real().openat(folder, path, flags, mode);

  // Notes the virtual time at which the program has created or truncated the file.
  struct stat status;
  const bool changes = writes && (flags & (O_CREAT | O_TRUNC)) != 0;
  if (fd < 0 || !changes || Real().fstat(fd, &status) != 0) return fd;
  PlainCall call;
  times_.NoteChange(status, host_.time().RealtimeNow());
  return call.Leave(fd);
}

void OwnFiles::BeforeWrite(int folder, const char* path, bool replaces) {
  if (g_write_note == nullptr) return;
  const int before = errno;
  SetClient(Caller::kNone);
  g_write_note(folder, path, replaces);
  SetClient(Caller::kVirtual);
  errno = before;
}

void OwnFiles::ShowTimes(struct stat& status) {
  PlainCall call;
  times_.Show(status, host_.time().RealtimeNow());
  call.Leave(0);
}

}  // namespace cmapsim::program
