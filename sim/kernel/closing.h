// How a world ends while its program still runs: at a bound, or when nobody can go on.
//
// All threads of the program stand still. Then each of its processes runs its exit handler, if it
// has one: it writes what it has buffered, and notes where it is. At last the first process of the
// world asks the service for its keys, and ends.
#pragma once

#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// `thread` has noticed it. Ends the world at once if that has begun before.
void BeginClosing(WorldEnd end, int thread);
// Whether the turn must go to NextToClose, and not to whoever can run.
[[nodiscard]] bool IsClosing();
// The next thread that has something to do. Its wait ends as by a signal.
[[nodiscard]] int NextToClose();

}  // namespace kernel
}  // namespace cmapsim
