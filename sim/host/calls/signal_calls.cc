// Sets handlers and masks, and sends signals: see tasks/signals.h.
#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"

namespace cmapsim {
inline namespace host {

int SetAction(VirtualHost& host, int signal, const struct sigaction* action,
              struct sigaction* old) {
  // The C library reserves the first real-time signals for itself.
  const bool is_reserved = signal > SIGSYS && signal < SIGRTMIN;
  if (signal < 1 || signal > kSignalMax || is_reserved) return -EINVAL;
  const struct sigaction before = host.signals().action(signal);
  if (action != nullptr && (signal == SIGKILL || signal == SIGSTOP)) return -EINVAL;
  host.RequireExact(action == nullptr || action->sa_handler == SIG_DFL || IsExactSignal(signal),
                    "a handler for SIGSEGV, or for another signal that reports a fault");
  if (action != nullptr) host.signals().SetAction(signal, *action);
  if (action != nullptr && host.signals().Ignored(signal))
    host.delivery().Discard(SignalBit(signal));
  if (old != nullptr) *old = before;
  return 0;
}

int SetBlocked(VirtualHost& host, int how, const sigset_t* set, sigset_t* old) {
  uint64_t& blocked = host.tasks().current().blocked_signals;
  const uint64_t before = blocked;
  if (set != nullptr) {
    if (how != SIG_BLOCK && how != SIG_UNBLOCK && how != SIG_SETMASK) return -EINVAL;
    const uint64_t mask = MaskOf(*set);
    blocked = how == SIG_BLOCK ? before | mask : how == SIG_UNBLOCK ? before & ~mask : mask;
  }
  if (old != nullptr) SetMask(before, *old);
  return 0;
}

int SignalThread(VirtualHost& host, pthread_t thread, int signal) {
  if (signal < 0 || signal > kSignalMax) return -EINVAL;
  ClientThread* const task = host.tasks().FindThread(thread);
  host.RequireExact(task != nullptr && !task->finished, "pthread_kill of a thread that has ended");
  if (task == nullptr || task->finished) return -ESRCH;
  if (signal != 0) host.delivery().RaiseFor(*task, signal);
  return 0;
}

int AwaitAndDequeueSignal(const sigset_t& set, siginfo_t* info, Nanos timeout_ns,
                          OnSignal on_signal) {
  HostCall call(LibcCall::ppoll);
  VirtualHost& host = call.host;
  if (timeout_ns == -EINVAL) return static_cast<int>(call.Leave(-EINVAL));
  ClientThread& me = host.tasks().current();
  const auto has_one = [&] { return (host.signals().PendingFor(me) & MaskOf(set)) != 0; };
  const WakeReason woken =
      host.waits().Until(host.time().After(timeout_ns), has_one, "sigwait", on_signal);
  if (woken != WakeReason::kReady)
    return static_cast<int>(call.Leave(woken == WakeReason::kTimeout ? -EAGAIN : -EINTR));
  const uint64_t blocked = std::exchange(me.blocked_signals, ~MaskOf(set));
  const int signal = host.signals().Take(me);
  me.blocked_signals = blocked;
  if (info != nullptr) *info = host.signals().InfoOf(signal);
  return static_cast<int>(call.Leave(signal));
}

int SetAlarm(VirtualHost& host, const itimerval& value, itimerval* old) {
  const HarnessScope harness;
  const auto nanos = [](timeval of) { return ToNanos({of.tv_sec, of.tv_usec * kMicrosecond}); };
  const Nanos first_ns = nanos(value.it_value);
  const VirtualHost::Alarm before =
      host.SetAlarm({first_ns > 0 ? host.Now() + first_ns : kForever, nanos(value.it_interval)});
  const Nanos left_ns = before.at_ns == kForever ? 0 : before.at_ns - host.Now();
  if (old != nullptr) *old = {ToTimeval(before.interval_ns), ToTimeval(left_ns)};
  return 0;
}

unsigned SetAlarm(VirtualHost& host, unsigned seconds) {
  itimerval old = {};
  SetAlarm(host, {{}, {seconds, 0}}, &old);
  return static_cast<unsigned>(old.it_value.tv_sec) + (old.it_value.tv_usec > 0 ? 1 : 0);
}

// Client code sees only itself, its own group, its parent and the service. kill(-1) leaves out its
// caller, and so reaches no process.
int SignalProcess(VirtualHost& host, pid_t process, int signal) {
  if (signal < 0 || signal > kSignalMax) return -EINVAL;
  if (signal != 0 && ForgoesIdleMachine()) host.NeedWorld("kill");
  if (process == host.service().pid() && host.service().alive()) return signal == 0 ? 0 : -EPERM;
  if (host.has_idle_machine()) return host.processes().Signal(process, signal);
  // libqb probes the pid of a dead service at each disconnection. It may equal a real pid.
  if (process == host.service().pid()) return -ESRCH;
  // It also probes the pid of an earlier service, or 0 if it has not learnt one.
  const bool is_probe = signal == 0 && (process == 0 || host.service().HasHadPid(process));
  host.RequireExact(process == kClientPid || is_probe, "kill of another process or of a group");
  if (process == getppid() && process != kClientPid)
    return signal == 0 ? 0 : host.NeedWorld("kill of the parent process");
  const bool is_own =
      process == 0 || process == kClientPid || process == -kClientPid || process == -getpgrp();
  if (is_own && signal != 0) host.delivery().RaiseHere(signal);
  return is_own ? 0 : -ESRCH;
}

}  // namespace host
}  // namespace cmapsim
