// Where a program crashed: its frames, as offsets in its modules, in the memory that it shares
// with the command.
//
//   RecordFrames(shared, context);        // in the handler of the signal
//   // after a crash: "0x11a9 /path/program\n0x27cd0 /lib/x86_64-linux-gnu/libc.so.6\n"
#pragma once

#include "sim/plan/client/worker_protocol.h"

namespace cmapsim {
inline namespace preload {

// Writes the stack of the crash to `shared`. `context` is the third argument of the signal handler.
void RecordFrames(SharedState& shared, const void* context);

}  // namespace preload
}  // namespace cmapsim
