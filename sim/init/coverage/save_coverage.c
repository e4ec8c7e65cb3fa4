// Preloaded into a corosync that is built with --coverage. Such a program writes its counters only
// in exit(3), so Node::PowerOff sends it SIGPWR before it kills it.
#include <signal.h>
#include <stdlib.h>

__attribute__((constructor)) static void ExitOnPowerFailure(void) {
  // NOLINTNEXTLINE(bugprone-signal-handler,cert-sig30-c): the process is killed if this hangs
  signal(SIGPWR, &exit);
}
