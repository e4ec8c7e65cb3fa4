// What the action of a signal means, on the virtual host as in Linux (signal(7)).
#pragma once

#include <csignal>

namespace cmapsim {
inline namespace injection {

// Whether this action ignores the signal: by SIG_IGN, or because that is the signal's default.
[[nodiscard]] inline bool IgnoresSignal(const struct sigaction& action, int signal) {
  if (action.sa_handler == SIG_IGN) return true;
  return action.sa_handler == SIG_DFL &&
         (signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT);
}

// signal(2) by way of sigaction(2), with these flags. Returns the old handler, or SIG_ERR.
inline sighandler_t SetHandler(int signal, sighandler_t handler, int flags) {
  struct sigaction action = {};
  struct sigaction old = {};
  action.sa_handler = handler;
  action.sa_flags = flags;
  return sigaction(signal, &action, &old) == 0 ? old.sa_handler : SIG_ERR;
}

}  // namespace injection
}  // namespace cmapsim
