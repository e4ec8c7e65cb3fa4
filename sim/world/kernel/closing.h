// How a world ends while its program still runs: at a bound, or when nobody can go on.
//
// EndState (shared/end_state.h) goes through three stages:
// 1. Open: `closing` is kNone. BeginClosing records the reason and the thread whose wait explains
//    it, and stops all threads of the program. If the policy grants no grace, the world ends there.
// 2. Closing. The scheduler asks NextToClose, which gives the turn to one waiting thread of each
//    process that has an exit handler, the explaining thread first. The handler writes what the
//    process has buffered, and notes its call stack.
// 3. Closed. The program stays stopped. The first process of the world gets the turn, asks the
//    service for its keys, and ends.
//
// A further bound or deadlock in the stages 2 and 3 ends the world at once, with the first reason.
#pragma once

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Begins to close the world for the reason `end`, which the thread with this index has noticed. A
// second call ends the world at once.
void BeginClosing(WorldEnd end, int thread);
// Whether the turn must go to NextToClose, and not to whoever can run.
[[nodiscard]] bool IsClosing();
// The next thread that must flush, or else the first process. Its wait ends as by a signal.
[[nodiscard]] int NextToClose();

}  // namespace kernel
}  // namespace cmapsim
