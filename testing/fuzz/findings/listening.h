// Finds a program that has stopped listening: it survives the SIGTERM that ends its run without
// faults, and for a virtual hour it neither exits nor dispatches the events that wait for it.
#pragma once

#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {

// Has a bit for each service that has sent an event which the program has not dispatched.
[[nodiscard]] unsigned ServicesWithWaitingEvents(VirtualHost& host);
// Call this when the program has survived SIGTERM. Calls `then`, now or later, unless it reports.
void CheckListening(RunningInput& input, void (*then)(RunningInput&));

}  // namespace fuzz
}  // namespace cmapsim
