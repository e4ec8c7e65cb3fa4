// Where a program crashed: its frames, as offsets in its modules, in the memory that it shares
// with the command.
//
//   RecordCrashes(shared);        // before the program's main
//   // after a crash: "0x11a9 /path/program\n0x27cd0 /lib/x86_64-linux-gnu/libc.so.6\n"
//
// The signal still ends the process. The program never sees this handler: the program's own
// handlers are virtual, and this one is real.
#pragma once

#include <csignal>

#include "sim/client/worker_protocol.h"

namespace cmapsim::inline process {

void RecordCrashes(SharedState& shared);
// Sets another handler, with a stack of its own. When it returns, the signal comes again and ends
// the process.
void CatchCrashes(void (*handler)(int, siginfo_t*, void*));
// For a handler of its own: writes the frames above the `context` that the handler got.
void RecordFrames(SharedState& shared, const void* context);

}  // namespace cmapsim::process
