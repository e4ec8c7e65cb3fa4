// Preloaded into a corosync that is built with --coverage. Such a program writes its counters only
// in exit(3), so Node::PowerOff sends it SIGPWR before it kills it.
#include <signal.h>
#include <stdlib.h>

namespace {

// exit is not safe in a handler, but the process is killed if it hangs.
[[gnu::constructor]] void ExitOnPowerFailure() { signal(SIGPWR, &exit); }

}  // namespace
