// Detects a deadlock before cmapsim ends a daemon, which would hide it.
#pragma once

#include <string>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace fuzz {

// Whether the program has an idle child, and a thread waits for a semaphore or a condition in
// memory that the program has mapped. That is no deadlock, because the child may share that memory.
[[nodiscard]] bool MayAwaitPostOfChild(VirtualHost& host);
// Marks the waits that only the program can end, and returns whether all threads are in such a
// wait.
[[nodiscard]] bool MarkWaits(VirtualHost& host);
// Whether all threads are still in the waits that were marked.
[[nodiscard]] bool AreAllStillWaiting(VirtualHost& host);
// Whether the handler of a signal can end the wait of some thread.
[[nodiscard]] bool MayHandlerEndWait(VirtualHost& host);
// Call this when the process ends. If it does so in a signal's handler, the thread counts again as
// being in the wait that the signal has interrupted.
void RestoreInterruptedWait(VirtualHost& host);
// Says which threads wait for each other for ever, or are all still in the marked waits. Empty if
// there are none.
[[nodiscard]] std::string FindDeadlock(VirtualHost& host);

}  // namespace fuzz
}  // namespace cmapsim
