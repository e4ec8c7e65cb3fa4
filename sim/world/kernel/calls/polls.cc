// Calls that wait for descriptors, for time, or for a signal.
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/time.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <optional>
#include <span>
#include <utility>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/descriptors/held_files.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/network/readiness.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The kinds of events (WaitReason) that any epoll instance of this process has watched.
uint32_t epoll_awaits = kData;
bool epoll_has_led_outside = false;

// Charges time for repeated polls with timeout 0 that find nothing. libqb polls like that through
// the last millisecond of a timer, which would otherwise hardly pass.
void ChargeEmptyPoll() {
  constexpr int kFree = 2;
  constexpr int kMostDoublings = 9;
  if (Me().of_init) return;
  const int looks = ++Own().empty_looks;
  const EmptyPolls rule = TheScheduler().policy.empty_polls;
  if (const Nanos now = TheClock().now; rule == EmptyPolls::kWaitForMillisecond) {
    // libqb polls once for each priority of its jobs, so a few empty polls are no busy wait yet.
    constexpr int kAllPriorities = 4;
    if (looks > kAllPriorities) Wait(kData | kBusy, now - now % kMillisecond + kMillisecond);
    return;
  }
  if (looks <= kFree || rule == EmptyPolls::kFree) return;
  Wait(kNothing, TheClock().now + (kMicrosecond << std::min(looks - kFree, kMostDoublings)));
}

using IdleDescriptors = std::optional<std::span<const pollfd>>;

// Repeats `look`, which polls Linux with a real timeout in milliseconds, until it finds something.
// It may set `idle` to descriptors that Linux found not ready, if only they can end the wait.
// `leads_outside` is asked before each wait, since another thread may change an epoll instance.
template <typename Look, typename LeadsOut>
long RepeatPollingUntil(const Call& call, uint32_t awaits, Nanos deadline, Look look,
                        LeadsOut leads_outside) {
  const bool waits = deadline > TheClock().now;
  for (;;) {
    IdleDescriptors idle;
    const long result = look(std::exchange(Me().really_ms, 0), idle);
    if (result != 0 || waits) Own().empty_looks = 0;
    if (result != 0) return result;
    if (TheClock().now >= deadline) break;
    // A program's wait with a timeout does not block in real time for data from outside the world.
    // The program sees only the data that has already arrived.
    const bool outside = (deadline == kNever || !Me().of_program) && leads_outside();
    if (idle && !outside) ExpectWakeup(*idle);
    if (WaitInterrupted(call, outside ? awaits | kOutside : awaits, deadline, false)) return -EINTR;
  }
  // Even without a wait, ppoll and pselect take a signal that only their own mask lets in.
  const bool is_epoll = call.number == SYS_epoll_pwait || call.number == SYS_epoll_pwait2;
  if (!waits && call.wait_mask && !is_epoll && TakeSignals(call).ran) return -EINTR;
  if (!waits) ChargeEmptyPoll();
  return 0;
}

// ppoll, pselect6 and epoll_pwait have a mask of signals for the time of the wait.
Call WithMask(Call& call, const SignalMask* mask) {
  if (mask != nullptr && *mask != call.blocked) call.wait_mask = *mask;
  Call masked = call;
  masked.blocked = call.wait_mask.value_or(call.blocked);
  return masked;
}

// Whether a file is ready that the waiting poll(2) has begun with, even if its descriptor is
// closed. Only then does Linux look at the descriptors again.
bool IsPollWoken(std::span<const pollfd> polled) {
  return std::ranges::any_of(polled, [](pollfd one) {
    for (const HeldFile& file : HeldFiles()) {
      if (one.fd == file.closed) one.fd = file.duplicate;
    }
    return CorrectPoll({&one, 1}, Syscall(SYS_poll, &one, 1, 0)) != 0;
  });
}

long PollUntil(const Call& call, Nanos deadline) {
  auto* const polled = call.Pointer<pollfd>(0);
  const uint64_t count = call.arguments[1] & 0xffffffff;
  // Lets Linux reject a null array, or more entries than RLIMIT_NOFILE, before the loop reads them.
  if (count > 0 && (polled == nullptr || count > FD_SETSIZE)) {
    const long result = Syscall(SYS_poll, polled, count, 0);
    if (result < 0 || polled == nullptr) return result;
  }
  uint32_t awaits = kData;
  bool all_read = true;  // without POLLIN, Linux may miss a network socket's events
  for (uint64_t i = 0; i < count; ++i) {
    if (polled[i].fd >= 0 && (polled[i].events & POLLIN) == 0) all_read = false;
    if ((polled[i].events & POLLOUT) != 0) awaits |= kSpace;
  }
  const auto look = [&](int really_ms, IdleDescriptors& idle) {
    const bool holds = !HeldFiles().empty();
    if (holds && TheClock().now < deadline && !IsPollWoken({polled, count})) return 0L;
    const long ready = Syscall(SYS_poll, polled, count, really_ms);
    if (ready == 0 && all_read && !holds) idle = {polled, count};
    return CorrectPoll({polled, count}, ready);
  };
  const long result = RepeatPollingUntil(call, awaits, deadline, look, [&] {
    return std::ranges::any_of(std::span(polled, count), &LeadsOutside, &pollfd::fd);
  });
  if (result != -EINTR || HeldFiles().empty()) return result;
  const long ready = CorrectPoll({polled, count}, Syscall(SYS_poll, polled, count, 0));
  return ready > 0 ? ready : result;
}

bool AnyLeadsOutside(int count, const SelectedSets& sets) {
  for (int fd = 0; fd < count; ++fd) {
    if ((sets[0][fd] || sets[1][fd]) && LeadsOutside(fd)) return true;
  }
  return false;
}

long SelectOnce(int count, const SelectedSets& wanted, SelectedSets& found, int really_ms) {
  found = wanted;
  timeval timeout = {0, suseconds_t{really_ms} * 1000};
  return CorrectSelect(count, wanted, found,
                       Syscall(SYS_select, count, &found[0], &found[1], &found[2],
                               really_ms < 0 ? nullptr : &timeout));
}

// The same as IsPollWoken for select(2).
bool IsSelectWoken(int count, SelectedSets wanted) {
  for (const HeldFile& file : HeldFiles()) {
    if (std::cmp_greater_equal(file.duplicate, wanted[0].size())) return true;
    count = std::max(count, file.duplicate + 1);
    for (auto& set : wanted) {
      set[file.duplicate] = set[file.closed];
      set[file.closed] = false;
    }
  }
  SelectedSets found;
  return SelectOnce(count, wanted, found, 0) != 0;
}

// Linux reports a descriptor as ready if it was closed during the wait.
long SelectAfterClose(int count, const SelectedSets& wanted, SelectedSets& found) {
  SelectedSets open = wanted;
  for (const HeldFile& file : HeldFiles()) {
    if (FactsOf(file.closed).is_open) continue;
    for (auto& set : open) set[file.closed] = false;
  }
  long ready = SelectOnce(count, open, found, 0);
  for (size_t i = 0; ready >= 0 && i < found.size(); ++i) {
    for (const HeldFile& file : HeldFiles()) {
      if (wanted[i][file.closed] == open[i][file.closed]) continue;
      found[i][file.closed] = true;
      ++ready;
    }
  }
  return ready;
}

long SelectUntil(const Call& call, Nanos deadline) {
  const int count = call.Int(0);
  const size_t size = static_cast<size_t>(count + 63) / 64 * 8;
  SelectedSets wanted = {};
  std::array<fd_set*, 3> sets = {};
  if (count < 0 || size > sizeof wanted[0]) return -EINVAL;
  for (size_t i = 0; i < sets.size(); ++i) {
    sets[i] = call.Pointer<fd_set>(static_cast<int>(i) + 1);
    if (sets[i] != nullptr) std::memcpy(static_cast<void*>(&wanted[i]), sets[i], size);
  }
  SelectedSets found = wanted;
  const auto look = [&](int really_ms, IdleDescriptors& /*idle*/) {
    if (HeldFiles().empty()) return SelectOnce(count, wanted, found, really_ms);
    const bool is_woken = TheClock().now >= deadline || IsSelectWoken(count, wanted);
    return is_woken ? SelectAfterClose(count, wanted, found) : 0;
  };
  const long result =
      RepeatPollingUntil(call, sets[1] != nullptr ? kData | kSpace : kData, deadline, look,
                         [&] { return AnyLeadsOutside(count, wanted); });
  // After an error the sets are as before: Python uses them again after EINTR.
  for (size_t i = 0; i < sets.size() && result >= 0; ++i) {
    if (sets[i] != nullptr) std::memcpy(sets[i], &found[i], size);
  }
  return result;
}

// Repeats the last answer without asking Linux if no event has happened since. libqb polls all
// through the last millisecond of a timer, and before each priority of its jobs.
TakenEvents TakeEventsOrRepeatAnswer(const Call& call, int really_ms) {
  OwnThread& own = Own();
  const int epoll = call.Int(0);
  const uint64_t stamp = epoll_has_led_outside || call.Int(2) <= 0 ? 0 : StampOfEvents();
  auto* const events = call.Pointer<epoll_event>(1);
  if (stamp != 0 && stamp == own.last_stamp && epoll == own.last_epoll) {
    if (const auto same = RepeatEvents(own.last_ready, events, call.Int(2))) return *same;
  }
  const TakenEvents taken = TakeEvents(epoll, events, call.Int(2), really_ms);
  own.last_stamp = taken.lasting ? stamp : 0;
  own.last_epoll = epoll;
  own.last_ready = taken.lasting.value_or(ReadyWatches());
  return taken;
}

bool IsTimeout(const timespec* timeout) { return timeout == nullptr || IsTime(*timeout); }

bool IsMask(const SignalMask* mask, uint64_t size) { return mask == nullptr || size == kMaskSize; }

long SleepUntil(const Call& call, Nanos deadline, timespec* left) {
  while (TheClock().now < deadline) {
    if (!WaitInterrupted(call, kSignal, deadline, false)) continue;
    if (TheClock().now >= deadline && !Me().closes) break;
    if (left != nullptr) *left = ToTimespec(deadline - TheClock().now);
    return -EINTR;
  }
  return 0;
}

}  // namespace

long Poll(Call& call) { return PollUntil(call, AfterMs(call.Int(2))); }

long PollMasked(Call& call) {
  if (!IsMask(call.Pointer<SignalMask>(3), call.arguments[4])) return -EINVAL;
  if (!IsTimeout(call.Pointer<timespec>(2))) return -EINVAL;
  return PollUntil(WithMask(call, call.Pointer<SignalMask>(3)), After(call.Pointer<timespec>(2)));
}

// Linux writes the time that is left into the timeout (select(2)).
long Select(Call& call) {
  auto* const timeout = call.Pointer<timeval>(4);
  if (timeout == nullptr) return SelectUntil(call, kNever);
  if (timeout->tv_sec < 0 || timeout->tv_usec < 0) return -EINVAL;
  const timespec duration = {timeout->tv_sec, timeout->tv_usec * 1000};
  const Nanos deadline = After(&duration);
  const long result = SelectUntil(call, deadline);
  const timespec left = ToTimespec(std::max<Nanos>(deadline - TheClock().now, 0));
  if (deadline != kNever) *timeout = {left.tv_sec, left.tv_nsec / 1000};
  return result;
}

long SelectMasked(Call& call) {
  auto* const timeout = call.Pointer<timespec>(4);
  if (!IsTimeout(timeout)) return -EINVAL;
  struct SizedMask {
    const SignalMask* mask;
    uint64_t size;
  };
  const SizedMask given = call.arguments[5] == 0 ? SizedMask() : *call.Pointer<SizedMask>(5);
  if (!IsMask(given.mask, given.size)) return -EINVAL;
  const Nanos deadline = After(timeout);
  const long result = SelectUntil(WithMask(call, given.mask), deadline);
  if (deadline != kNever) *timeout = ToTimespec(std::max<Nanos>(deadline - TheClock().now, 0));
  return result;
}

long EpollControl(Call& call) {
  const auto* const event = call.Pointer<epoll_event>(3);
  const int fd = call.Int(2);
  if (call.Int(1) != EPOLL_CTL_DEL && event != nullptr) {
    if ((event->events & EPOLLOUT) != 0) epoll_awaits |= kSpace;
    if (LeadsOutside(fd)) epoll_has_led_outside = true;
  }
  if (call.Int(1) == EPOLL_CTL_ADD) NoteAddedToEpoll(fd);
  const long result = ChangeWatch(call);
  Wake(kData);
  return result;
}

long EpollWait(Call& call) {
  const auto* const mask = call.number == SYS_epoll_wait ? nullptr : call.Pointer<SignalMask>(4);
  if (!IsMask(mask, call.arguments[5])) return -EINVAL;
  const bool exact = call.number == SYS_epoll_pwait2;
  if (exact && !IsTimeout(call.Pointer<timespec>(3))) return -EINVAL;
  const Nanos deadline = exact ? After(call.Pointer<timespec>(3)) : AfterMs(call.Int(3));
  Call masked = WithMask(call, mask);
  pollfd instance = {-1, POLLIN, 0};
  const auto look = [&](int really_ms, IdleDescriptors& idle) {
    instance.fd = masked.Int(0);  // a wait may change it (descriptors/held_files.h)
    Me().epoll = instance.fd + 1;
    Me().signals = TheScheduler().signals;
    const TakenEvents taken = TakeEventsOrRepeatAnswer(masked, really_ms);
    if (taken.is_idle) idle = {&instance, 1};
    return taken.count;
  };
  const long result = RepeatPollingUntil(masked, epoll_awaits, deadline, look, [&] {
    return epoll_has_led_outside && (!TheConfig().shares_pipes || LeadsOutside(instance.fd));
  });
  Me().epoll = 0;
  return result;
}

long Nanosleep(Call& call) {
  if (call.arguments[0] == 0) return -EFAULT;
  if (!IsTime(*call.Pointer<timespec>(0))) return -EINVAL;
  return SleepUntil(call, After(call.Pointer<timespec>(0)), call.Pointer<timespec>(1));
}

long ClockNanosleep(Call& call) {
  const auto* const time = call.Pointer<timespec>(2);
  const int clock = call.Int(0);
  constexpr int kOfThread = 4;  // in a negative clock id, this bit marks a thread's CPU clock
  if (!IsClock(clock) || (clock < 0 && (clock & kOfThread) != 0)) return -EINVAL;
  if (clock >= CLOCK_THREAD_CPUTIME_ID && clock <= CLOCK_MONOTONIC_COARSE) return -EOPNOTSUPP;
  if (time == nullptr) return -EFAULT;
  if (!IsTime(*time)) return -EINVAL;
  const bool absolute = call.Int(1) == TIMER_ABSTIME;
  if (IsCpuTimeClock(clock) && (absolute ? AtTime(clock, *time) : After(time)) > TheClock().now)
    RefuseCpuTimer("clock_nanosleep", NameOfCpuTimeClock(clock));
  return absolute ? SleepUntil(call, AtTime(call.Int(0), *time), nullptr)
                  : SleepUntil(call, After(time), call.Pointer<timespec>(3));
}

long Pause(Call& call) {
  while (!WaitInterrupted(call, kSignal, kNever, false)) {
  }
  return -EINTR;
}

long Suspend(Call& call) {
  if (call.arguments[1] != kMaskSize) return -EINVAL;
  if (call.arguments[0] == 0) return -EFAULT;
  Call masked = WithMask(call, call.Pointer<SignalMask>(0));
  return Pause(masked);
}

long AwaitSignal(Call& call) {
  if (call.arguments[0] == 0) return -EFAULT;
  if (!IsTimeout(call.Pointer<timespec>(2))) return -EINVAL;
  const Nanos deadline = After(call.Pointer<timespec>(2));
  // Block the awaited signals, so that this call receives them instead of a handler.
  Call masked = call;
  masked.blocked |= *call.Pointer<SignalMask>(0);
  const timespec at_once = {};
  for (;;) {
    const long result =
        Syscall(call.number, call.arguments[0], call.arguments[1], &at_once, call.arguments[3]);
    if (result != -EAGAIN || TheClock().now >= deadline) {
      auto* const information = call.Pointer<siginfo_t>(1);
      const bool has_sender = result > 0 && information != nullptr &&
                              information->si_code != SI_TIMER &&
                              (information->si_code <= 0 || result == SIGCHLD);
      if (has_sender) information->si_pid = NumberOf(information->si_pid);
      if (result > 0 && information != nullptr) AddOverruns(*information);
      if (has_sender && result == SIGCHLD) information->si_utime = information->si_stime = 0;
      return result;
    }
    if (WaitInterrupted(masked, kSignal, deadline, false)) return -EINTR;
  }
}

}  // namespace kernel
}  // namespace cmapsim
