// Detects a deadlock before cmapsim ends a daemon, which would hide it.
#pragma once

#include <string>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace fuzz {

// Whether the program has an idle child, and a thread waits for a semaphore or a condition in
// memory that the program has mapped. That is no deadlock, because the child may share that memory.
[[nodiscard]] bool MayAwaitPostOfChild(VirtualHost& host);
// Marks the waits of threads for each other, and returns whether all threads are in such a wait.
// The handler of a signal may still end one of them.
[[nodiscard]] bool MarkWaits(VirtualHost& host);
// Whether all threads are still in the waits that were marked.
[[nodiscard]] bool AreAllStillWaiting(VirtualHost& host);
// Says which threads wait for each other for ever, or are all still in the marked waits. Empty if
// there are none.
[[nodiscard]] std::string FindDeadlock(VirtualHost& host);

}  // namespace fuzz
}  // namespace cmapsim
