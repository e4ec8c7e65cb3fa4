#include "tools/commands/interrupt.h"

#include <signal.h>

#include <atomic>
#include <csignal>

#include "conformance/targets/interruption.h"
#include "sim/core/real_machine.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace tools {
namespace {

// timeout(1) sends its signal twice: to the command, and to the process group.
constexpr Nanos kSameInterrupt = 200 * kMillisecond;
std::atomic<Nanos> g_interrupted_at{0};

void Note(int signal) {
  if (NoteInterruption()) g_interrupted_at = RealNow();
  if (g_interrupted_at == 0 || RealNow() - g_interrupted_at < kSameInterrupt) return;
  std::signal(signal, SIG_DFL);
  raise(signal);
}

}  // namespace

void TakeInterrupt() {
  struct sigaction action = {};
  // If the caller started the command with SIGINT ignored, it stays ignored.
  if (sigaction(SIGINT, nullptr, &action) == 0 && action.sa_handler == SIG_IGN) return;
  action = {};
  action.sa_handler = &Note;
  action.sa_flags = SA_RESTART;
  sigaction(SIGINT, &action, nullptr);
}

bool Interrupted() { return WasInterrupted(); }

}  // namespace tools
}  // namespace cmapsim
