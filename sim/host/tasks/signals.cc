#include "sim/host/tasks/signals.h"

#include <bit>
#include <cstring>

#include "sim/injection/signal_actions.h"

namespace cmapsim {
inline namespace host {
namespace {

void AddPending(PendingSignals& pending, int signal) {
  constexpr int kFirstRealTime = 32;
  uint32_t& count = pending.counts[static_cast<size_t>(signal)];
  count = signal < kFirstRealTime || (pending.mask & SignalBit(signal)) == 0 ? 1 : count + 1;
  pending.mask |= SignalBit(signal);
}

}  // namespace

uint64_t MaskOf(const sigset_t& set) {
  uint64_t mask = 0;
  std::memcpy(&mask, &set, sizeof mask);
  return mask & ~(SignalBit(SIGKILL) | SignalBit(SIGSTOP));
}

void SetMask(uint64_t mask, sigset_t& set) {
  std::memset(&set, 0, sizeof set);
  std::memcpy(&set, &mask, sizeof mask);
}

void Signals::SetAction(int signal, const struct sigaction& action) {
  actions_[static_cast<size_t>(signal)] = action;
  touched_ = true;
}

bool Signals::Ignored(int signal) const { return IgnoresSignal(action(signal), signal); }

siginfo_t Signals::InfoOf(int signal) const {
  if (signal == end_of_child_.si_signo) return end_of_child_;
  siginfo_t info = {};
  info.si_signo = signal;
  info.si_pid = kClientPid;
  return info;
}

void Signals::Raise(int signal) {
  AddPending(pending_, signal);
  touched_ = true;
}

void Signals::RaiseFor(ClientThread& task, int signal) { AddPending(task.pending_signals, signal); }

int Signals::Take(ClientThread& task) {
  if (!HasUnblockedPending(task)) return 0;
  const int signal = std::countr_zero(PendingFor(task) & ~task.blocked_signals) + 1;
  const bool is_of_task = (task.pending_signals.mask & SignalBit(signal)) != 0;
  PendingSignals& pending = is_of_task ? task.pending_signals : pending_;
  if (--pending.counts[static_cast<size_t>(signal)] == 0) pending.mask &= ~SignalBit(signal);
  return signal;
}

}  // namespace host
}  // namespace cmapsim
