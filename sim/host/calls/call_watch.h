// Intercepts the system calls that client code makes without the interposed functions, for example
// in the assembly code of Rust or Go. For a fuzzed client it also intercepts those inside the C
// library, and lets only the harmless ones reach Linux (harmless_calls.h).
//
//   if (!WatchThisThread(ClientCode::kFuzzTarget)) ...   // Linux before 5.11 does not offer it
//
// It uses Linux's syscall user dispatch, with t_client as its switch. So a watched call raises
// SIGSYS, and the harness's own calls cost nothing.
#pragma once

#include "sim/host/calls/harmless_calls.h"
#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace host {

// Call this as the harness in each thread before it runs client code, and again after a fork.
bool WatchThisThread(ClientCode code);
[[nodiscard]] bool IsThisThreadWatched();

}  // namespace host
}  // namespace cmapsim
