#include "tools/commands/core/interrupt.h"

#include <signal.h>

#include <atomic>
#include <csignal>
#include <cstdio>

#include "conformance/targets/interruption.h"
#include "sim/core/real_machine.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace tools {
namespace {

// timeout(1) sends its signal twice: to the command, and to the process group.
constexpr Nanos kSameInterrupt = 200 * kMillisecond;
std::atomic<Nanos> g_interrupted_at{0};
std::atomic<bool> g_terminated{false};

void HandleInterruptSignal(int signal) {
  if (signal == SIGTERM) g_terminated = true;
  if (NoteInterruption()) g_interrupted_at = RealNow();
  if (g_interrupted_at == 0 || RealNow() - g_interrupted_at < kSameInterrupt) return;
  std::signal(signal, SIG_DFL);
  raise(signal);
}

}  // namespace

void InstallInterruptHandlers() {
  for (const int signal : {SIGINT, SIGTERM}) {
    struct sigaction action = {};
    // If the caller started the command with the signal ignored, it stays ignored.
    if (sigaction(signal, nullptr, &action) == 0 && action.sa_handler == SIG_IGN) continue;
    action = {};
    action.sa_handler = &HandleInterruptSignal;
    action.sa_flags = SA_RESTART;
    sigaction(signal, &action, nullptr);
  }
}

int ExitStatusOf(int status) {
  if (!g_terminated) return status;
  std::fflush(nullptr);
  std::signal(SIGTERM, SIG_DFL);
  raise(SIGTERM);
  return status;
}

bool Interrupted() { return WasInterrupted(); }

}  // namespace tools
}  // namespace cmapsim
