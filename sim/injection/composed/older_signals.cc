// The functions of signals of System V and BSD: see composed.inc.
#include <sys/time.h>
#include <unistd.h>

#include <csignal>
#include <cstring>

#include "sim/injection/signal_actions.h"

namespace cmapsim {
inline namespace injection {
namespace {

// Blocks or unblocks one signal. Returns -1 for an error, or whether it was blocked before.
int ChangeMaskOf(int how, int signal) {
  sigset_t set;
  sigset_t old;
  sigemptyset(&set);
  if (sigaddset(&set, signal) != 0 || sigprocmask(how, &set, &old) != 0) return -1;
  return sigismember(&old, signal);
}

// A mask of BSD has the first 32 signals, as the first bytes of a set have.
sigset_t SignalSetOfBsdMask(int mask) {
  sigset_t set = {};
  std::memcpy(&set, &mask, sizeof mask);
  return set;
}

int ChangeBsdMask(int how, int mask) {
  const sigset_t set = SignalSetOfBsdMask(mask);
  sigset_t old;
  if (sigprocmask(how, &set, &old) != 0) return -1;
  std::memcpy(&mask, &old, sizeof mask);
  return mask;
}

int SuspendWithMask(int signal_or_mask, bool is_signal) {
  sigset_t set = SignalSetOfBsdMask(signal_or_mask);
  if (is_signal) {
    sigprocmask(SIG_BLOCK, nullptr, &set);
    if (sigdelset(&set, signal_or_mask) != 0) return -1;
  }
  return sigsuspend(&set);
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// As in System V, the handler is reset when it is called, and does not block its signal
// (signal(2)).
sighandler_t __sysv_signal(int signal, sighandler_t handler) noexcept {
  return SetHandler(signal, handler, static_cast<int>(SA_RESETHAND) | SA_NODEFER);
}

sighandler_t sigset(int signal, sighandler_t handler) noexcept {
  sighandler_t before = SIG_ERR;
  if (handler == SIG_HOLD) {
    struct sigaction action = {};
    if (sigaction(signal, nullptr, &action) == 0) before = action.sa_handler;
  } else {
    before = SetHandler(signal, handler, 0);
  }
  if (before == SIG_ERR) return SIG_ERR;
  return ChangeMaskOf(handler == SIG_HOLD ? SIG_BLOCK : SIG_UNBLOCK, signal) == 1 ? SIG_HOLD
                                                                                  : before;
}

int sighold(int signal) noexcept { return ChangeMaskOf(SIG_BLOCK, signal) < 0 ? -1 : 0; }
int sigrelse(int signal) noexcept { return ChangeMaskOf(SIG_UNBLOCK, signal) < 0 ? -1 : 0; }
int sigignore(int signal) noexcept { return SetHandler(signal, SIG_IGN, 0) == SIG_ERR ? -1 : 0; }

int sigblock(int mask) noexcept { return ChangeBsdMask(SIG_BLOCK, mask); }
int sigsetmask(int mask) noexcept { return ChangeBsdMask(SIG_SETMASK, mask); }
int siggetmask() noexcept { return ChangeBsdMask(SIG_BLOCK, 0); }

int __sigpause(int signal_or_mask, int is_signal) {
  return SuspendWithMask(signal_or_mask, is_signal != 0);
}
int __xpg_sigpause(int signal) { return SuspendWithMask(signal, true); }
// <signal.h> redirects `sigpause` to the function above. The symbol `sigpause` itself is the BSD
// function, which old programs call.
int PauseWithBsdMask(int mask) __asm__("sigpause");
int PauseWithBsdMask(int mask) { return SuspendWithMask(mask, false); }

useconds_t ualarm(useconds_t first_us, useconds_t interval_us) noexcept {
  const struct itimerval value = {{0, static_cast<suseconds_t>(interval_us)},
                                  {0, static_cast<suseconds_t>(first_us)}};
  struct itimerval old = {};
  if (setitimer(ITIMER_REAL, &value, &old) != 0) return static_cast<useconds_t>(-1);
  return static_cast<useconds_t>(old.it_value.tv_sec * 1'000'000 + old.it_value.tv_usec);
}

}  // extern "C"
