// Timers of timer_create(2): see interposed.inc and machine/posix_timers.h.
#include <csignal>
#include <cstdint>
#include <ctime>

#include "sim/host/guest/needs_world.h"
#include "sim/host/machine/timer_settings.h"
#include "sim/host/machine/virtual_host.h"

namespace cmapsim::inline host {
namespace {

// A timer_t is the timer's index in the table plus 1, because null means no timer.
timer_t ToName(size_t index) {
  return reinterpret_cast<timer_t>(index + 1);  // NOLINT(performance-no-int-to-ptr): it is opaque
}

PosixTimer* Find(VirtualHost& host, timer_t name) {
  const auto number = reinterpret_cast<uintptr_t>(name);
  PosixTimers& timers = host.posix_timers();
  if (number == 0 || number > timers.size() || !timers[number - 1].used) return nullptr;
  return &timers[number - 1];
}

struct itimerspec Setting(VirtualHost& host, const PosixTimer& timer) {
  const Nanos left_ns = timer.at_ns < 0 ? 0 : std::max<Nanos>(timer.at_ns - host.Now(), 1);
  return ToSetting(timer.interval_ns, left_ns);
}

}  // namespace

int CreatePosixTimer(VirtualHost& host, clockid_t clock, struct sigevent* event, timer_t* out) {
  NeedWorld(host);
  if (!IsTimerClock(clock)) return -EINVAL;
  PosixTimers& timers = host.posix_timers();
  size_t index = 0;
  while (index < timers.size() && timers[index].used) ++index;
  if (index == timers.size()) timers.emplace_back();
  PosixTimer timer = {.used = true, .clock = clock};
  if (event != nullptr) {
    timer.event = *event;
    if (event->sigev_notify == SIGEV_THREAD_ID) timer.task = host.tasks().current().number;
  } else {
    timer.event.sigev_notify = SIGEV_SIGNAL;
    timer.event.sigev_signo = SIGALRM;
  }
  timers[index] = timer;
  *out = ToName(index);
  return 0;
}

int SetPosixTimer(VirtualHost& host, timer_t name, int flags, const struct itimerspec* value,
                  struct itimerspec* old) {
  PosixTimer* const timer = Find(host, name);
  if (timer == nullptr || !IsTime(value->it_value) || !IsTime(value->it_interval)) return -EINVAL;
  if (old != nullptr) *old = Setting(host, *timer);
  if (timer->entry != 0) host.timers().Cancel(timer->entry);
  timer->entry = 0;
  timer->at_ns = -1;
  timer->interval_ns = ToNanos(value->it_interval);
  const Nanos first_ns = ToNanos(value->it_value);
  if (first_ns == 0) return 0;
  const Nanos start_ns =
      IsRealtimeTimer(timer->clock) ? host.clock().RealtimeStart() : kMonotonicStart;
  const bool absolute = (flags & TIMER_ABSTIME) != 0;
  timer->at_ns = std::max(absolute ? first_ns - start_ns : host.Now() + first_ns, host.Now());
  timer->entry =
      host.timers().At(timer->at_ns, Due::kPosixTimer, timer - host.posix_timers().data());
  return 0;
}

int GetPosixTimer(VirtualHost& host, timer_t name, struct itimerspec* value) {
  const PosixTimer* const timer = Find(host, name);
  if (timer == nullptr) return -EINVAL;
  *value = Setting(host, *timer);
  return 0;
}

int GetOverrun(VirtualHost& host, timer_t name) {
  const PosixTimer* const timer = Find(host, name);
  return timer == nullptr ? -EINVAL : timer->overruns;
}

int DeletePosixTimer(VirtualHost& host, timer_t name) {
  PosixTimer* const timer = Find(host, name);
  if (timer == nullptr) return -EINVAL;
  if (timer->entry != 0) host.timers().Cancel(timer->entry);
  *timer = {};
  return 0;
}

}  // namespace cmapsim::host
