#include "sim/host/tasks/signal_delivery.h"

#include <ucontext.h>

#include <cerrno>

#include "sim/host/machine/caller.h"
#include "sim/plan/host_calls.h"

namespace cmapsim::inline host {

void SignalDelivery::Raise(int signal) {
  if (signal == SIGCONT || signal == SIGKILL) ++continues_;
  if (signals_.Ignored(signal, tasks_.first())) return;
  signals_.Raise(signal);
  WakeSignalFiles();
}

void SignalDelivery::RaiseFor(ClientThread& task, int signal) {
  if (signals_.Ignored(signal, task)) return;
  if (Queues(signal) && !tasks_.several()) return Raise(signal);
  signals_.RaiseFor(task, signal);
  WakeSignalFiles();
}

void SignalDelivery::RaiseHere(int signal) {
  ClientThread& me = tasks_.current();
  if (signals_.Ignored(signal, me)) return;
  if ((me.blocked_signals & SignalBit(signal)) == 0 && !Queues(signal)) {
    signals_.RaiseFor(me, signal);
  } else {
    signals_.Raise(signal);
  }
  WakeSignalFiles();
}

void SignalDelivery::Send(const siginfo_t& info) {
  if (info.si_signo == SIGCONT) ++continues_;
  if (signals_.Ignored(info.si_signo, tasks_.first())) return;
  signals_.Send(info);
  WakeSignalFiles();
}

void SignalDelivery::WakeSignalFiles() {
  if (program_ != nullptr) program_->files().WakeSignalFiles();
}

void SignalDelivery::SetAlarm(Nanos first_ns, Nanos interval_ns) {
  time_.CancelTimer(alarm_.event);
  alarm_.at_ns = first_ns > 0 ? time_.Now() + first_ns : 0;
  alarm_.interval_ns = interval_ns;
  if (first_ns > 0) alarm_.event = time_.At(alarm_.at_ns, Due::kAlarm);
}

void SignalDelivery::RingAlarm() {
  alarm_.event = 0;
  SetAlarm(alarm_.interval_ns, alarm_.interval_ns);
  Raise(SIGALRM);
}

void SignalDelivery::EndBy(EndingKind kind, int signal) {
  char name[32];
  const size_t size = SignalName(signal).copy(name, sizeof name);
  run_.End(kind, {name, size});
}

bool SignalDelivery::Deliver(OnSignal on_signal) {
  bool ends_wait = false;
  while (const int signal = signals_.Take(tasks_.current())) {
    const struct sigaction action = signals_.action(signal);
    if (signals_.Ignored(signal)) continue;
    if (action.sa_handler == SIG_DFL && program_ != nullptr && Signals::Stops(signal)) {
      program_->outside().StandStill(signal);
      continue;
    }
    if (action.sa_handler == SIG_DFL) EndBy(EndingKind::kCrash, signal);
    const bool restarts = on_signal == OnSignal::kRestart && (action.sa_flags & SA_RESTART) != 0;
    if (on_signal != OnSignal::kResume && !restarts) ends_wait = true;
    if ((action.sa_flags & SA_RESETHAND) != 0) signals_.SetAction(signal, {});
    RunHandler(signal, action);
  }
  return ends_wait;
}

void SignalDelivery::RunHandler(int signal, const struct sigaction& action) {
  ClientThread& me = tasks_.current();
  const uint64_t blocked = me.blocked_signals;
  me.blocked_signals |= MaskOf(action.sa_mask);
  if ((action.sa_flags & SA_NODEFER) == 0) me.blocked_signals |= SignalBit(signal);
  siginfo_t info = signals_.InfoOf(signal);
  // As in the kernel, each signal interrupts the handler of the one before it at its first
  // instruction. So the last handler runs first. A plan's client has one signal at a time.
  if (program_ != nullptr && signals_.Concerns(me)) Deliver();
  const int client_errno = me.client_errno;
  time_.Progress();
  errno = client_errno;
  SetClient(Caller::kVirtual);
  if ((action.sa_flags & SA_SIGINFO) != 0) {
    ucontext_t context;
    getcontext(&context);
    SetMask(blocked, context.uc_sigmask);
    action.sa_sigaction(signal, &info, &context);
  } else {
    action.sa_handler(signal);
  }
  SetClient(Caller::kNone);
  me.client_errno = program_ == nullptr ? client_errno : errno;
  me.blocked_signals = blocked;
}

}  // namespace cmapsim::host
