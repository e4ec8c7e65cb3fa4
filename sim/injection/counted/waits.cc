// Calls that wait, read clocks, and begin threads: see counted.inc.
#include <algorithm>
#include <array>
#include <span>

#include "sim/injection/call_lines.h"
#include "sim/injection/counted/counting.h"
#include "sim/injection/definitions.h"
#include "sim/injection/times.h"

namespace cmapsim {
inline namespace injection {
namespace {

// Returns `time_is_up` if EndOfWaitSignal has ended the wait.
template <typename Wait>
int WaitInterruptibly(int time_is_up, Wait wait) {
  if (!InClient() || !g_real_client.ends_waits) return wait();
  UnblockEndOfWaitSignal(true);
  const int result = wait();
  const int error = errno;
  const bool ended = UnblockEndOfWaitSignal(false);
  errno = error;
  if (result >= 0 || error != EINTR || !ended) return result;
  errno = ETIMEDOUT;
  return time_is_up;
}

// Raises `signal` while `wait` waits. `wait` gets the signals to block meanwhile: `mask`, or
// without one those that the client has blocked. If `signal` is among them, it stays pending.
template <typename Wait>
int WaitForSignal(int signal, const sigset_t* mask, Wait wait) {
  sigset_t with_it;
  sigset_t before;
  sigemptyset(&with_it);
  sigaddset(&with_it, signal);
  Real().pthread_sigmask(SIG_BLOCK, &with_it, &before);
  RaiseReally(signal);
  const int result = wait(mask != nullptr ? mask : &before);
  const int error = errno;
  const HarnessScope harness;
  Real().pthread_sigmask(SIG_SETMASK, &before, nullptr);
  errno = error;
  return result;
}

// Beside a real service poll uses ppoll too, so that a fault's signal can come during the wait.
int CountedPoll(LibcCall id, std::span<pollfd> fds, const timespec* timeout, const sigset_t* mask) {
  const InjectedFaults injected = CountRealCall(id, true);
  const auto wait = [&](const sigset_t* meanwhile) {
    if (injected.error != 0) {
      errno = injected.error;
      return -1;
    }
    if (injected.ready) return injected.ReportAllAsReady(fds);
    if (InWorld() && id == LibcCall::poll && meanwhile == nullptr) {
      const int timeout_ms =
          timeout == nullptr ? -1 : static_cast<int>(ToNanos(*timeout) / kMillisecond);
      return Real().poll(fds.data(), fds.size(), timeout_ms);
    }
    const auto poll = [&] { return Real().ppoll(fds.data(), fds.size(), timeout, meanwhile); };
    return timeout == nullptr ? poll() : WaitInterruptibly(0, poll);
  };
  const int ready = injected.signal == 0 ? wait(mask) : WaitForSignal(injected.signal, mask, wait);
  if (InWorld()) TracePoll(WorldLine(id), fds, TimeoutOf(timeout), ready < 0 ? -errno : ready);
  return ready;
}

template <typename RealCall>
int CountedEpoll(LibcCall id, int fd, epoll_event* events, int most, Nanos timeout_ns,
                 RealCall real) {
  if (!InClient()) return real({});
  const InjectedFaults injected = CountRealCall(id);
  if (injected.error != 0) errno = injected.error;
  const int result = injected.error != 0 ? -1
                     : injected.ready    ? ReportAllReadyInEpoll(fd, events, most, injected.revents)
                                         : real({});
  const int told = result < 0 ? -errno : result;
  if (InWorld()) TraceEpoll(WorldLine(id), fd, events, timeout_ns, told);
  return result;
}

// What a fault makes of a select: all descriptors are ready for `revents`, as Linux maps them.
int ReportAllReadyInSelect(int count, const std::array<fd_set*, 3>& sets, short revents) {
  constexpr std::array<int, 3> kOfSet = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if ((revents & POLLNVAL) != 0) {
    errno = EBADF;
    return -1;
  }
  int ready = 0;
  for (size_t i = 0; i < sets.size(); ++i) {
    for (int fd = 0; sets[i] != nullptr && fd < std::min(count, FD_SETSIZE); ++fd) {
      if ((revents & kOfSet[i]) == 0) FD_CLR(fd, sets[i]);
      if (FD_ISSET(fd, sets[i])) ++ready;
    }
  }
  return ready;
}

// How far faults have moved the real-time clock of a client beside a real service.
Nanos RealtimeJump() { return InClient() ? g_real_client.jump_ns : 0; }

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int poll(pollfd* fds, nfds_t count, int timeout_ms) {
  if (!InClient()) return Real().poll(fds, count, timeout_ms);
  const timespec timeout = ToTimespec(TimeoutOf(timeout_ms));
  return CountedPoll(LibcCall::poll, {fds, count}, timeout_ms < 0 ? nullptr : &timeout, nullptr);
}

int ppoll(pollfd* fds, nfds_t count, const timespec* timeout, const sigset_t* mask) {
  if (!InClient()) return Real().ppoll(fds, count, timeout, mask);
  return CountedPoll(LibcCall::ppoll, {fds, count}, timeout, mask);
}

int select(int count, fd_set* read, fd_set* write, fd_set* except, timeval* timeout) {
  return Counted(LibcCall::select, [&](Faults injected) {
    return injected.ready ? ReportAllReadyInSelect(count, {read, write, except}, injected.revents)
                          : Real().select(count, read, write, except, timeout);
  });
}

int pselect(int count, fd_set* read, fd_set* write, fd_set* except, const timespec* timeout,
            const sigset_t* mask) {
  return Counted(LibcCall::pselect, [&](Faults injected) {
    return injected.ready ? ReportAllReadyInSelect(count, {read, write, except}, injected.revents)
                          : Real().pselect(count, read, write, except, timeout, mask);
  });
}

int epoll_wait(int fd, epoll_event* events, int most, int timeout_ms) {
  return CountedEpoll(LibcCall::epoll_wait, fd, events, most, TimeoutOf(timeout_ms),
                      [&](Faults) { return Real().epoll_wait(fd, events, most, timeout_ms); });
}

int epoll_pwait(int fd, epoll_event* events, int most, int timeout_ms, const sigset_t* mask) {
  return CountedEpoll(LibcCall::epoll_pwait, fd, events, most, TimeoutOf(timeout_ms), [&](Faults) {
    return Real().epoll_pwait(fd, events, most, timeout_ms, mask);
  });
}

int epoll_pwait2(int fd, epoll_event* events, int most, const timespec* timeout,
                 const sigset_t* mask) {
  return CountedEpoll(LibcCall::epoll_pwait2, fd, events, most, TimeoutOf(timeout),
                      [&](Faults) { return Real().epoll_pwait2(fd, events, most, timeout, mask); });
}

int sem_timedwait(sem_t* semaphore, const timespec* until) {
  return Counted(LibcCall::sem_timedwait, [&](Faults) {
    return WaitInterruptibly(-1, [&] { return Real().sem_timedwait(semaphore, until); });
  });
}

int sem_clockwait(sem_t* semaphore, clockid_t clock, const timespec* until) {
  return Counted(LibcCall::sem_timedwait, [&](Faults) {
    return WaitInterruptibly(-1, [&] { return Real().sem_clockwait(semaphore, clock, until); });
  });
}

int clock_gettime(clockid_t clock, timespec* out) noexcept {
  return Always(LibcCall::clock_gettime, clock, [&](Faults) {
    const int result = Real().clock_gettime(clock, out);
    if (result == 0 && RealtimeJump() != 0 && IsRealtime(clock))
      *out = ToTimespec(ToNanos(*out) + RealtimeJump());
    return result;
  });
}

int gettimeofday(timeval* out, void* zone) noexcept {
  return Always(LibcCall::gettimeofday, 0, [&](Faults) {
    const int result = Real().gettimeofday(out, zone);
    if (result != 0 || RealtimeJump() == 0) return result;
    *out = ToTimeval(out->tv_sec * kSecond + out->tv_usec * kMicrosecond + RealtimeJump());
    return 0;
  });
}

time_t time(time_t* out) noexcept {
  return Always(LibcCall::time, 0, [&](Faults) {
    const time_t now = Real().time(nullptr) + RealtimeJump() / kSecond;
    if (out != nullptr) *out = now;
    return now;
  });
}

int clock_nanosleep(clockid_t clock, int flags, const timespec* when, timespec* left) {
  return AsError([&] {
    timespec now = {};
    if (InWorld() && (flags & TIMER_ABSTIME) != 0) Real().clock_gettime(clock, &now);
    const Nanos duration_ns = std::max<Nanos>(TimeoutOf(when) - ToNanos(now), 0);
    return Always(LibcCall::clock_nanosleep, duration_ns, [&](Faults) {
      errno = Real().clock_nanosleep(clock, flags, when, left);
      return errno == 0 ? 0 : -1;
    });
  });
}

int pthread_create(pthread_t* thread, const pthread_attr_t* attributes, void* (*start)(void*),
                   void* argument) noexcept {
  return OnThreads(LibcCall::pthread_create, [&] {
    if (InWorld()) return StartInWorld(thread, attributes, start, argument);
    // As on the virtual host, the allocations inside pthread_create do not count as the client's. A
    // fault injected into one would show as EAGAIN, and not as ENOMEM.
    const HarnessScope harness;
    return Real().pthread_create(thread, attributes, start, argument);
  });
}

// In a world, and where tasks take turns, only one thread runs at a time. A waiter must then sleep
// instead of spinning, so that the lock's owner gets the turn.
int pthread_spin_lock(pthread_spinlock_t* lock) noexcept {
  return OnThreads(LibcCall::pthread_spin_lock, [&] {
    if (!InWorld() && g_real_client.take_turns == nullptr) return Real().pthread_spin_lock(lock);
    while (Real().pthread_spin_trylock(lock) != 0) {
      InWorld() ? AwaitUnlock(lock) : SleepUninterrupted(kMillisecond);
    }
    return 0;
  });
}

int pthread_spin_unlock(pthread_spinlock_t* lock) noexcept {
  const int error = Real().pthread_spin_unlock(lock);
  if (g_world_client != nullptr) WakeSpinLockWaiters(lock);
  return error;
}

void exit(int status) noexcept {
  NoteExit();
  Real().exit(status);
  __builtin_unreachable();
}

}  // extern "C"
