#include "sim/host/tasks/signal_delivery.h"

#include <ucontext.h>

#include "sim/injection/caller.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace host {

void SignalDelivery::Raise(int signal) {
  ApplySendingEffects(signal);
  if (!signals_.Ignored(signal, tasks_.first())) signals_.Raise(signal);
}

void SignalDelivery::RaiseFor(ClientThread& task, int signal) {
  ApplySendingEffects(signal);
  if (!signals_.Ignored(signal, task)) Signals::RaiseFor(task, signal);
}

void SignalDelivery::RaiseHere(int signal) {
  ClientThread& me = tasks_.current();
  if ((me.blocked_signals & SignalBit(signal)) == 0) return RaiseFor(me, signal);
  ApplySendingEffects(signal);
  signals_.Raise(signal);
}

// What a signal does when it is sent, even if it is blocked or ignored. SIGCONT and the signals
// that stop a process discard each other (POSIX, "Signal Generation and Delivery").
void SignalDelivery::ApplySendingEffects(int signal) {
  if (signal == SIGCONT || signal == SIGKILL) stopped_ = false;
  const uint64_t discarded = signal == SIGCONT                         ? kStopSignals
                             : (SignalBit(signal) & kStopSignals) != 0 ? SignalBit(SIGCONT)
                                                                       : 0;
  Discard(discarded);
}

void SignalDelivery::Discard(uint64_t mask) {
  signals_.Discard(mask);
  for (const auto& task : tasks_.all()) task->pending_signals.mask &= ~mask;
}

// Stops the client: no task runs until SIGCONT or SIGKILL comes. The service and the plan's other
// steps go on.
void SignalDelivery::Stop(int signal) {
  for (stopped_ = true; stopped_; time_.RunDueEvents()) {
    if (time_.has_only_statistics()) EndRunBySignal(EndingKind::kDeadlock, signal);
    time_.AdvanceTo(time_.NextEvent());
  }
  if ((signals_.PendingFor(tasks_.current()) & SignalBit(SIGKILL)) != 0) {
    EndRunBySignal(EndingKind::kCrash, SIGKILL);
  }
}

void SignalDelivery::EndRunBySignal(EndingKind kind, int signal) {
  char name[32];  // no std::string, because End runs no destructors
  const size_t size = SignalName(signal).copy(name, sizeof name);
  run_.End(kind, {name, size});
}

bool SignalDelivery::Deliver(OnSignal on_signal) {
  bool ends_wait = false;
  while (const int signal = signals_.Take(tasks_.current())) {
    const struct sigaction action = signals_.action(signal);
    if (signals_.Ignored(signal)) continue;
    if (action.sa_handler == SIG_DFL) {
      (SignalBit(signal) & kStopSignals) != 0 ? Stop(signal)
                                              : EndRunBySignal(EndingKind::kCrash, signal);
      continue;
    }
    const bool restarts = on_signal == OnSignal::kRestart && (action.sa_flags & SA_RESTART) != 0;
    if (on_signal >= OnSignal::kRestart && !restarts) ends_wait = true;
    if ((action.sa_flags & SA_RESETHAND) != 0) signals_.SetAction(signal, {});
    RunHandler(signal, action);
  }
  return ends_wait;
}

void SignalDelivery::RunHandler(int signal, const struct sigaction& action) {
  // The handler would run on the usual stack, and get a siginfo_t without the sender's details.
  run_.RequireExact((action.sa_flags & (SA_SIGINFO | SA_ONSTACK)) == 0,
                    "a signal handler with SA_SIGINFO or SA_ONSTACK");
  ClientThread& me = tasks_.current();
  const uint64_t blocked = me.blocked_signals;
  me.blocked_signals |= MaskOf(action.sa_mask);
  if ((action.sa_flags & SA_NODEFER) == 0) me.blocked_signals |= SignalBit(signal);
  // Linux would begin the second handler before the first.
  run_.RequireExact(!signals_.HasUnblockedPending(me), "two signals at once");
  ++me.running_handlers;
  time_.Progress();
  SetClient(Caller::kClient);
  if ((action.sa_flags & SA_SIGINFO) != 0) {
    siginfo_t info = signals_.InfoOf(signal);
    ucontext_t context;
    getcontext(&context);
    SetMask(blocked, context.uc_sigmask);
    action.sa_sigaction(signal, &info, &context);
  } else {
    action.sa_handler(signal);
  }
  SetClient(Caller::kHarness);
  --me.running_handlers;
  me.blocked_signals = blocked;
}

}  // namespace host
}  // namespace cmapsim
