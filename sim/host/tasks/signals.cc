#include "sim/host/tasks/signals.h"

#include <algorithm>
#include <cstring>

namespace cmapsim::inline host {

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

bool Signals::HasHandlers() const {
  return std::any_of(actions_.begin(), actions_.end(), [](const struct sigaction& action) {
    return action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN;
  });
}

bool Signals::Ignored(int signal) const {
  const auto handler = action(signal).sa_handler;
  if (handler == SIG_IGN) return true;
  return handler == SIG_DFL &&
         (signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT);
}

void Signals::Raise(int signal) {
  if (signal < kFirstRealTime) {
    pending_ |= SignalBit(signal);
  } else {
    siginfo_t info = {};
    info.si_signo = signal;
    info.si_pid = kClientPid;
    Send(info);
  }
}

void Signals::Send(const siginfo_t& info) {
  const uint64_t bit = SignalBit(info.si_signo);
  if (info.si_signo < kFirstRealTime && (pending_ & bit) != 0) return;
  sent_.push_back(info);
  pending_ |= bit;
}

siginfo_t* Signals::Sent(const siginfo_t& by_timer) {
  const auto at = std::find_if(sent_.begin(), sent_.end(), [&by_timer](const siginfo_t& info) {
    return info.si_code == SI_TIMER && info.si_signo == by_timer.si_signo &&
           info.si_timerid == by_timer.si_timerid;
  });
  return at == sent_.end() ? nullptr : &*at;
}

void Signals::RaiseFor(ClientThread& task, int signal) {
  task.pending_signals |= SignalBit(signal);
}

int Signals::TakeOf(ClientThread& task, uint64_t wanted) {
  const uint64_t now = PendingFor(task) & wanted;
  if (now == 0) return 0;
  const int signal = std::countr_zero(now) + 1;
  const uint64_t bit = SignalBit(signal);
  taken_ = {};
  if ((task.pending_signals & bit) != 0) {
    task.pending_signals &= ~bit;
    return signal;
  }
  pending_ &= ~bit;
  const auto is_it = [signal](const siginfo_t& info) { return info.si_signo == signal; };
  const auto at = std::find_if(sent_.begin(), sent_.end(), is_it);
  if (at == sent_.end()) return signal;
  taken_ = *at;
  sent_.erase(at);
  if (std::any_of(sent_.begin(), sent_.end(), is_it)) pending_ |= bit;
  return signal;
}

siginfo_t Signals::InfoOf(int signal) const {
  if (taken_.si_signo == signal) return taken_;
  if (signal == SIGCHLD && child_end_.si_signo == SIGCHLD) return child_end_;
  siginfo_t info = {};
  info.si_signo = signal;
  info.si_pid = kClientPid;
  return info;
}

}  // namespace cmapsim::host
