// What the starter does for a new program, thread or process.
#pragma once

#include <ucontext.h>

#include "sim/world/turn.h"

namespace cmapsim {
inline namespace world {

// Where the starter itself is linked (BUILD). Only calls from there reach the kernel.
inline constexpr uint64_t kStarterAddress = 0x7e8000000000;
inline constexpr uint64_t kStarterSize = uint64_t{1} << 32;

// This thread's calls are caught from now on. Returns 0 or -errno.
[[nodiscard]] long CatchCalls();
// Gives this thread a stack for handlers of signals. That for shortcuts ends where it begins.
[[nodiscard]] stack_t UseHandlerStack();

// This thread ends: its robust mutexes tell the next owner so.
void GiveUpRobustLocks();

// Returns to the program as from a signal.
extern "C" [[noreturn]] void CmapsimResume(ucontext_t* context);

}  // namespace world
}  // namespace cmapsim
