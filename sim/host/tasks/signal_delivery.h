// Sends signals to client code (signals.h), and runs its handlers.
//
//   delivery.RaiseHere(SIGPIPE);
//   if (delivery.IsDue(task)) delivery.Deliver();    // at the end of a call, or while it waits
#pragma once

#include <csignal>

#include "sim/host/machine/timeline.h"
#include "sim/host/tasks/signals.h"
#include "sim/host/tasks/tasks.h"

namespace cmapsim {
inline namespace host {

class SignalDelivery {
 public:
  SignalDelivery(HostRun& run, Timeline& time, Tasks& tasks, Signals& signals)
      : run_(run), time_(time), tasks_(tasks), signals_(signals) {}

  // Raise sends a signal to the process, RaiseFor to one task, and RaiseHere to the running task,
  // or to the process if that task blocks it.
  void Raise(int signal);
  void RaiseFor(ClientThread& task, int signal);
  void RaiseHere(int signal);
  // Discards these signals wherever they are pending.
  void Discard(uint64_t mask);

  // Whether the task has a signal to handle.
  [[nodiscard]] bool IsDue(const ClientThread& task) const {
    return signals_.HasUnblockedPending(task);
  }
  // Handles the running task's signals. Returns whether that ends a wait of this kind.
  bool Deliver(OnSignal on_signal = OnSignal::kResume);

 private:
  void ApplySendingEffects(int signal);
  void Stop(int signal);
  void EndRunBySignal(EndingKind kind, int signal);
  void RunHandler(int signal, const struct sigaction& action);

  HostRun& run_;
  Timeline& time_;
  Tasks& tasks_;
  Signals& signals_;
  bool stopped_ = false;  // it has a meaning only during Stop
};

}  // namespace host
}  // namespace cmapsim
