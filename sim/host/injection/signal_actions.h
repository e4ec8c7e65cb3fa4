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

}  // namespace injection
}  // namespace cmapsim
