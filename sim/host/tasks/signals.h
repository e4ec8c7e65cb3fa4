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
#include <bit>
#include <csignal>
#include <cstdint>
#include <deque>

#include "sim/host/tasks/tasks.h"

namespace cmapsim::inline host {

inline constexpr int kSignalMax = 64;
// The pid that client code sees for its own process.
inline constexpr int kClientPid = 4242;

[[nodiscard]] constexpr uint64_t SignalBit(int signal) { return uint64_t{1} << (signal - 1); }
// The kernel's form of a set of signals: the first word of the C library's.
[[nodiscard]] uint64_t MaskOf(const sigset_t& set);
void SetMask(uint64_t mask, sigset_t& set);

class Signals {
 public:
  void Begin() {
    if (touched_) actions_ = {};
    touched_ = false;
    pending_ = interrupting_ = 0;
    sent_.clear();
    taken_ = child_end_ = {};
  }

  [[nodiscard]] const struct sigaction& action(int signal) const {
    return actions_[static_cast<size_t>(signal)];
  }
  void SetAction(int signal, const struct sigaction& action);
  // Whether siginterrupt(3) has asked that handlers which signal(2) sets end calls.
  [[nodiscard]] bool Interrupts(int signal) const {
    return signal >= 1 && signal <= kSignalMax && (interrupting_ & SignalBit(signal)) != 0;
  }
  void SetInterrupts(int signal, bool interrupts) {
    interrupting_ =
        interrupts ? interrupting_ | SignalBit(signal) : interrupting_ & ~SignalBit(signal);
  }
  // Whether client code has a handler for any signal.
  [[nodiscard]] bool HasHandlers() const;
  // Signals from this one on are queued, and delivered as often as they were sent.
  static constexpr int kFirstRealTime = 32;
  // For the process, or for one task.
  void Raise(int signal);
  void RaiseFor(ClientThread& task, int signal);
  // For the process, with what its sender says: sigqueue(3), and real processes.
  void Send(const siginfo_t& info);
  // The signal that the same timer has sent, and that nobody has got yet. Null: there is none.
  [[nodiscard]] siginfo_t* Sent(const siginfo_t& by_timer);
  // The siginfo_t that a handler of this signal gets (sigaction(2)).
  [[nodiscard]] siginfo_t InfoOf(int signal) const;
  // Sets the siginfo_t that comes with SIGCHLD from now on.
  void NoteChildEnd(const siginfo_t& end) {
    child_end_ = end;
    child_end_.si_signo = SIGCHLD;
  }
  [[nodiscard]] bool Concerns(const ClientThread& task) const {
    return ((pending_ | task.pending_signals) & ~task.blocked_signals) != 0;
  }
  [[nodiscard]] uint64_t PendingFor(const ClientThread& task) const {
    return pending_ | task.pending_signals;
  }
  // Takes the lowest signal that the task must handle, or returns 0.
  [[nodiscard]] int Take(ClientThread& task) { return TakeOf(task, ~task.blocked_signals); }
  // Takes one of `wanted`, blocked or not.
  [[nodiscard]] int TakeOf(ClientThread& task, uint64_t wanted);
  // Whether the signal stops a process that has no handler for it (signal(7)).
  [[nodiscard]] static bool Stops(int signal) {
    return signal == SIGSTOP || signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU;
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
  uint64_t pending_ = 0;
  uint64_t interrupting_ = 0;
  std::deque<siginfo_t> sent_;
  siginfo_t taken_ = {};      // with the signal that was taken last; si_signo is 0: with none
  siginfo_t child_end_ = {};  // si_signo is 0: no child has ended
  bool touched_ = false;
};

}  // namespace cmapsim::host
