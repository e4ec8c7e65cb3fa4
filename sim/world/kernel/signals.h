// Signals of the program. Linux keeps them and runs the handlers; the kernel decides when.
//
// In the handler of the kernel all signals are blocked. So they stay pending while a thread waits.
// The thread looks for them when it has the turn, and ends or stops its process in an orderly way.
// A shortcut blocks them only when one can come: before it sends one, or gives the turn away.
#pragma once

#include <signal.h>
#include <ucontext.h>

#include <cstdint>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

struct Call;

// The kernel's own signal, for each system call. The program cannot block it.
inline constexpr int kCallSignal = SIGSYS;

using SignalMask = uint64_t;
inline constexpr int kMostSignals = 64;
inline constexpr long kMaskSize = sizeof(SignalMask);

[[nodiscard]] constexpr SignalMask MaskOf(int signal) { return SignalMask{1} << (signal - 1); }
inline constexpr SignalMask kOwnSignals = MaskOf(kCallSignal);
inline constexpr SignalMask kAllSignals = ~SignalMask{0};

// What rt_sigaction(2) takes.
struct LinuxAction {
  void* handler;
  uint64_t flags;
  void* restorer;
  SignalMask mask;
};

// Whether no signal can come during this call, for as long as it keeps the turn.
[[nodiscard]] bool NeedsNoMask(const Call& call);
// Blocks all signals, if this thread's call has put that off.
void BlockSignalsNow();

// The pending signals of this thread, blocked or not.
[[nodiscard]] SignalMask PendingSignals();

// What TakeSignals has done.
struct SignalsRun {
  bool ran = false;      // a handler will run when the program goes on
  bool restarts = true;  // all those handlers have SA_RESTART
};
// Looks at the pending signals that the call lets through. Their handlers run when the program goes
// on. A signal without a handler may end or stop the process here.
[[nodiscard]] SignalsRun TakeSignals(const Call& call);

// Whether a signal acts when the program goes on after this call.
[[nodiscard]] bool HasSignalsToRun(const Call& call);
// Carries out the default action of pending signals before the program goes on. If Linux ended or
// stopped the process by itself, nobody would pass the turn on.
void EndOrStopBySignal(const Call& call);
// As Linux does, returns from an interrupted call with its Call::wait_mask, and lets the return of
// the handler restore the program's mask. A handler must not run inside the call, because it may
// need more stack than the kernel has: cmap_dispatch alone takes 1 MiB.
void KeepWaitMaskForHandlers(const Call& call);

// Raises `signal` with Thread::exit_handler as its handler, which flushes the process's output. It
// runs when the program goes on, right above its frames. Returns false if there is no such handler.
bool FlushAtExit(int signal, ucontext_t& context);

// The kernel's handler of SIGSEGV and its like, and of a kCallSignal that a program has sent. It
// emulates rdtsc, and otherwise carries out the program's own action for the signal.
void OnFault(int signal, siginfo_t* information, void* given);

// rt_sigaction(2).
[[nodiscard]] long SetAction(int signal, const LinuxAction* action, LinuxAction* before);
// Installs OnFault for the signals of crashes, and makes rdtsc trap.
void CatchFaults();

// Sends a signal to one process of the world.
[[nodiscard]] long SendSignal(int pid, int signal);

// The restorer of all handlers: the return from a signal must be an instruction of the kernel.
extern "C" void CmapsimReturnFromSignal();

// Whether the program has set a handler for the signal, and not SIG_DFL or SIG_IGN.
[[nodiscard]] bool HasHandler(int signal);

}  // namespace kernel
}  // namespace cmapsim
