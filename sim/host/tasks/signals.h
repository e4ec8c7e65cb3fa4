// The signals of client code: handlers and pending signals.
//
//   signals.SetAction(SIGUSR1, action);
//   signals.Raise(SIGUSR1);                              // for the whole process
//   while (const int signal = signals.Take(task)) ...    // what this task has to handle now
//
// The kernel does not know these signals. A handler runs when the task that gets the signal waits
// in an interposed call, or when such a call is done (signal_delivery.h). As in the
// kernel, a standard signal that is sent again while it is pending is delivered once. A real-time
// signal is delivered as often as it was sent.
#pragma once

#include <array>
#include <csignal>
#include <cstdint>

#include "sim/host/tasks/tasks.h"

namespace cmapsim {
inline namespace host {

inline constexpr int kSignalMax = 64;
// The pid that client code sees for its own process.
inline constexpr int kClientPid = 4242;

// The signal's bit in a mask of 64 signals.
[[nodiscard]] constexpr uint64_t SignalBit(int signal) { return uint64_t{1} << (signal - 1); }
// Without a handler, these signals stop the process.
inline constexpr uint64_t kStopSignals =
    SignalBit(SIGSTOP) | SignalBit(SIGTSTP) | SignalBit(SIGTTIN) | SignalBit(SIGTTOU);
// Converts a sigset_t to a mask of 64 signals, as Linux has it.
[[nodiscard]] uint64_t MaskOf(const sigset_t& set);
// Stores a mask of 64 signals in `set`: the reverse of MaskOf.
void SetMask(uint64_t mask, sigset_t& set);

class Signals {
 public:
  void BeginRun() {
    if (touched_) *this = {};
  }

  [[nodiscard]] const struct sigaction& action(int signal) const {
    return actions_[static_cast<size_t>(signal)];
  }
  void SetAction(int signal, const struct sigaction& action);
  // For the process, or for one task.
  void Raise(int signal);
  static void RaiseFor(ClientThread& task, int signal);
  [[nodiscard]] bool HasUnblockedPending(const ClientThread& task) const {
    return (PendingFor(task) & ~task.blocked_signals) != 0;
  }
  [[nodiscard]] uint64_t PendingFor(const ClientThread& task) const {
    return pending_.mask | task.pending_signals.mask;
  }
  // Takes the lowest signal that the task must handle, or returns 0.
  [[nodiscard]] int Take(ClientThread& task);
  // Discards these signals where they are pending for the process.
  void Discard(uint64_t mask) { pending_.mask &= ~mask; }
  // What the receiver learns about the signal. Only a SIGCHLD can come from another process.
  [[nodiscard]] siginfo_t InfoOf(int signal) const;
  void NoteEndOfChild(const siginfo_t& info) {
    end_of_child_ = info;
    touched_ = true;
  }
  // Whether the signal has no effect.
  [[nodiscard]] bool Ignored(int signal) const;
  // Whether the signal does not even become pending. A task that blocks an ignored signal may still
  // wait for it.
  [[nodiscard]] bool Ignored(int signal, const ClientThread& task) const {
    return Ignored(signal) && (task.blocked_signals & SignalBit(signal)) == 0;
  }

 private:
  std::array<struct sigaction, kSignalMax + 1> actions_{};
  PendingSignals pending_;
  siginfo_t end_of_child_ = {};
  bool touched_ = false;
};

}  // namespace host
}  // namespace cmapsim
