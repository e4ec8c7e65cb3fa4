#include "sim/program/time/posix_timers.h"

#include <algorithm>
#include <cerrno>

#include "sim/host/machine/timer_settings.h"

namespace cmapsim::inline program {
namespace {

// A timer_t is the timer's index in the table plus 1, because null means no timer.
timer_t ToName(size_t index) {
  return reinterpret_cast<timer_t>(index + 1);  // NOLINT(performance-no-int-to-ptr): it is opaque
}

}  // namespace

PosixTimers::Timer* PosixTimers::Find(timer_t name) {
  const auto number = reinterpret_cast<uintptr_t>(name);
  if (number == 0 || number > timers_.size() || !timers_[number - 1].used) return nullptr;
  return &timers_[number - 1];
}

int PosixTimers::Create(clockid_t clock, const struct sigevent* event, timer_t* out) {
  if (!IsTimerClock(clock)) return -EINVAL;
  size_t index = 0;
  while (index < timers_.size() && timers_[index].used) ++index;
  if (index == timers_.size()) timers_.emplace_back();
  Timer timer = {.used = true, .clock = clock};
  if (event != nullptr) {
    timer.event = *event;
    if (event->sigev_notify == SIGEV_THREAD_ID) timer.task = host_.tasks().current().number;
  } else {
    timer.event.sigev_notify = SIGEV_SIGNAL;
    timer.event.sigev_signo = SIGALRM;
  }
  timers_[index] = timer;
  *out = ToName(index);
  return 0;
}

int PosixTimers::Set(timer_t name, int flags, const struct itimerspec* value,
                     struct itimerspec* old) {
  Timer* const timer = Find(name);
  if (timer == nullptr || !IsTime(value->it_value) || !IsTime(value->it_interval)) return -EINVAL;
  if (old != nullptr) Get(name, old);
  host_.time().CancelTimer(timer->entry);
  timer->at_ns = -1;
  timer->interval_ns = ToNanos(value->it_interval);
  const Nanos first_ns = ToNanos(value->it_value);
  if (first_ns == 0) return 0;
  const Nanos start_ns =
      IsRealtimeTimer(timer->clock) ? host_.time().RealtimeStart() : kMonotonicStart;
  const bool absolute = (flags & TIMER_ABSTIME) != 0;
  timer->at_ns = std::max(absolute ? first_ns - start_ns : host_.Now() + first_ns, host_.Now());
  timer->entry = host_.time().At(timer->at_ns, Due::kPosixTimer, timer - timers_.data());
  return 0;
}

int PosixTimers::Get(timer_t name, struct itimerspec* value) {
  const Timer* const timer = Find(name);
  if (timer == nullptr) return -EINVAL;
  const Nanos left_ns = timer->at_ns < 0 ? 0 : std::max<Nanos>(timer->at_ns - host_.Now(), 1);
  *value = ToSetting(timer->interval_ns, left_ns);
  return 0;
}

int PosixTimers::GetOverrun(timer_t name) {
  const Timer* const timer = Find(name);
  return timer == nullptr ? -EINVAL : timer->overruns;
}

int PosixTimers::Delete(timer_t name) {
  Timer* const timer = Find(name);
  if (timer == nullptr) return -EINVAL;
  host_.time().CancelTimer(timer->entry);
  *timer = {};
  return 0;
}

void PosixTimers::Ring(int index) {
  Timer& ringing = timers_[static_cast<size_t>(index)];
  ringing.entry = 0;
  ringing.at_ns = -1;
  if (ringing.interval_ns > 0) {
    ringing.at_ns = host_.Now() + ringing.interval_ns;
    ringing.entry = host_.time().At(ringing.at_ns, Due::kPosixTimer, index);
  }
  const struct sigevent event = ringing.event;
  if (event.sigev_notify == SIGEV_THREAD) {
    int error = 0;
    ClientThread* const task = host_.StartThread(
        event.sigev_notify_attributes,
        [event] {
          SetClient(Caller::kVirtual);
          event.sigev_notify_function(event.sigev_value);
          SetClient(Caller::kNone);
        },
        error);
    if (task != nullptr) task->detached = true;
  }
  if (event.sigev_notify != SIGEV_SIGNAL && event.sigev_notify != SIGEV_THREAD_ID) return;
  ClientThread* const task = ringing.task < 0 ? nullptr : host_.tasks().Find(ringing.task);
  if (task == nullptr) {
    siginfo_t info = {};
    info.si_signo = event.sigev_signo;
    info.si_code = SI_TIMER;
    info.si_value = event.sigev_value;
    info.si_timerid = index;
    // A timer has at most one signal that is pending.
    siginfo_t* const pending = host_.signals().Sent(info);
    ringing.overruns = pending == nullptr ? 0 : ringing.overruns + 1;
    if (pending == nullptr) return host_.delivery().Send(info);
    pending->si_overrun = ringing.overruns;
    return;
  }
  if (!task->finished) host_.delivery().RaiseFor(*task, event.sigev_signo);
}

}  // namespace cmapsim::program
