// Signals of client code: see interposed.inc and tasks/signals.h.
#include <csignal>
#include <cstdint>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {
namespace {

bool IsSignal(int signal) { return signal >= 1 && signal <= kSignalMax; }

int RaiseForThread(VirtualHost& host, pthread_t thread, int signal) {
  if (signal != 0 && !IsSignal(signal)) return EINVAL;
  ClientThread* const task = host.tasks().FindThread(thread);
  if (task == nullptr || task->finished) return ESRCH;
  if (signal != 0) host.delivery().RaiseFor(*task, signal);
  return 0;
}

// Waits until a signal's handler has run. Blocks only the signals `blocked` during the wait.
int Suspend(VirtualHost& host, uint64_t blocked, const char* what) {
  ClientThread& me = host.tasks().current();
  const uint64_t before = me.blocked_signals;
  me.blocked_signals = blocked;
  host.waits().Sleep(kForever, what, OnSignal::kInterrupt);
  me.blocked_signals = before;
  return -EINTR;
}

}  // namespace

int SetSignalAction(VirtualHost& host, int signal, const struct sigaction* action,
                    struct sigaction* old) {
  if (!IsSignal(signal)) return -EINVAL;
  if (old != nullptr) *old = host.signals().action(signal);
  if (action == nullptr) return 0;
  if (signal == SIGKILL || signal == SIGSTOP) return -EINVAL;
  host.signals().SetAction(signal, *action);
  if (host.program() != nullptr) host.program()->outside().TellKernel(signal, *action);
  return 0;
}

int SetBlockedSignals(VirtualHost& host, int how, const sigset_t* set, sigset_t* old) {
  uint64_t& blocked = host.tasks().current().blocked_signals;
  const uint64_t before = blocked;
  if (set != nullptr) {
    const uint64_t mask = MaskOf(*set);
    if (how == SIG_BLOCK) {
      blocked |= mask;
    } else if (how == SIG_UNBLOCK) {
      blocked &= ~mask;
    } else if (how == SIG_SETMASK) {
      blocked = mask;
    } else {
      return -EINVAL;
    }
  }
  if (old != nullptr) SetMask(before, *old);
  return 0;
}

// Waits for one of the signals in `set`, blocked or not. The handler of any other signal ends the
// wait (sigwaitinfo(2)).
int AwaitSignal(VirtualHost& host, const sigset_t* set, siginfo_t* info,
                const struct timespec* timeout) {
  if (!IsTimeout(timeout)) return -EINVAL;
  ClientThread& me = host.tasks().current();
  const uint64_t wanted = MaskOf(*set);
  const Nanos deadline_ns = host.time().After(NanosOf(timeout));
  const auto pending = [&] { return (host.signals().PendingFor(me) & wanted) != 0; };
  const Woken woken =
      host.waits().Until(deadline_ns, pending, "sigtimedwait", OnSignal::kInterrupt);
  if (woken == Woken::kTimeout) return -EAGAIN;
  if (woken == Woken::kInterrupted) return -EINTR;
  const int signal = host.signals().TakeOf(me, wanted);
  if (info != nullptr) *info = host.signals().InfoOf(signal);
  return signal;
}
int AwaitSignal(VirtualHost& host, const sigset_t* set, siginfo_t* info) {
  return AwaitSignal(host, set, info, nullptr);
}

int GetPendingSignals(VirtualHost& host, sigset_t* set) {
  SetMask(host.signals().PendingFor(host.tasks().current()), *set);
  return 0;
}

int GetIntervalTimer(VirtualHost& host, __itimer_which_t which, struct itimerval* value) {
  if (which < ITIMER_REAL || which > ITIMER_PROF) return -EINVAL;
  *value = {};
  if (which == ITIMER_REAL)
    *value = {ToTimeval(host.delivery().AlarmInterval()), ToTimeval(host.delivery().AlarmLeft())};
  return 0;
}

// Timers of processor time never expire on the virtual host.
int SetIntervalTimer(VirtualHost& host, __itimer_which_t which, const struct itimerval* value,
                     struct itimerval* old) {
  const auto time = [](const struct timeval& t) {
    return timespec{t.tv_sec, t.tv_usec < kSecond ? t.tv_usec * kMicrosecond : -1};
  };
  struct itimerspec next = {};
  if (value != nullptr) next = {time(value->it_interval), time(value->it_value)};
  if (!IsTime(next.it_value) || !IsTime(next.it_interval)) return -EINVAL;
  struct itimerval before;
  if (const int error = GetIntervalTimer(host, which, &before); error != 0) return error;
  if (old != nullptr) *old = before;
  if (which == ITIMER_REAL)
    host.delivery().SetAlarm(ToNanos(next.it_value), ToNanos(next.it_interval));
  return 0;
}

}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

sighandler_t signal(int number, sighandler_t handler) noexcept {
  if (!InClient()) {
    return OnlyInWorld(LibcCall::sigaction, SIG_ERR,
                       [&] { return Real().signal(number, handler); });
  }
  struct sigaction action = {};
  struct sigaction old = {};
  action.sa_handler = handler;
  action.sa_flags = CurrentHost()->signals().Interrupts(number) ? 0 : SA_RESTART;
  return sigaction(number, &action, &old) == 0 ? old.sa_handler : SIG_ERR;
}

// Returns the error and leaves errno alone.
int pthread_sigmask(int how, const sigset_t* set, sigset_t* old) noexcept {
  if (!InClient()) {
    return ErrorOnlyInWorld(LibcCall::sigprocmask,
                            [&] { return Real().pthread_sigmask(how, set, old); });
  }
  const int before = errno;
  const int error = sigprocmask(how, set, old) == 0 ? 0 : errno;
  errno = before;
  return error;
}

// Returns the error and leaves errno alone.
int pthread_kill(pthread_t thread, int signal) noexcept {
  if (!InClient()) {
    return ErrorOnlyInWorld(LibcCall::pthread_kill,
                            [&] { return Real().pthread_kill(thread, signal); });
  }
  HostCall call(LibcCall::pthread_kill);
  const int failed = call.struck.error;
  const int error = failed != 0 ? failed : RaiseForThread(call.host, thread, signal);
  call.Return(signal, 0);
  return error;
}

int raise(int signal) noexcept {
  if (!InClient()) {
    return OnlyInWorld(LibcCall::pthread_kill, -1, [&] { return Real().raise(signal); });
  }
  const int error = pthread_kill(pthread_self(), signal);
  if (error == 0) return 0;
  errno = error;
  return -1;
}

int pause() {
  if (!InClient()) return OnlyInWorld(LibcCall::pause, -1, [] { return Real().pause(); });
  HostCall call(LibcCall::pause);
  return call.Return(0, Suspend(call.host, call.host.tasks().current().blocked_signals, "pause"));
}

int sigsuspend(const sigset_t* mask) {
  if (!InClient()) {
    return OnlyInWorld(LibcCall::sigsuspend, -1, [&] { return Real().sigsuspend(mask); });
  }
  HostCall call(LibcCall::sigsuspend);
  return call.Return(0, Suspend(call.host, MaskOf(*mask), "sigsuspend"));
}

// Returns the error and leaves errno alone.
int sigwait(const sigset_t* set, int* signal) {
  if (!InClient()) {
    return ErrorOnlyInWorld(LibcCall::sigwait, [&] { return Real().sigwait(set, signal); });
  }
  HostCall call(LibcCall::sigwait);
  ClientThread& me = call.host.tasks().current();
  Signals& signals = call.host.signals();
  const uint64_t wanted = MaskOf(*set);
  call.host.waits().Until(
      kForever, [&] { return (signals.PendingFor(me) & wanted) != 0; }, "sigwait");
  *signal = signals.TakeOf(me, wanted);
  call.Return(*signal, 0);
  return 0;
}

unsigned alarm(unsigned seconds) noexcept {
  if (!InClient()) {
    return OnlyInWorld(LibcCall::alarm, 0, [&] { return Real().alarm(seconds); });
  }
  HostCall call(LibcCall::alarm);
  const Nanos left_ns = call.host.delivery().AlarmLeft();
  call.host.delivery().SetAlarm(seconds * kSecond, 0);
  // The kernel rounds to the next second, but never to 0.
  const int64_t left = (left_ns + kSecond / 2) / kSecond;
  return static_cast<unsigned>(call.Return(seconds, left == 0 && left_ns > 0 ? 1 : left));
}

}  // extern "C"
