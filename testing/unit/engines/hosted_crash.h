// Records where a case has crashed on the virtual host, as a world does for a unit test.
//
//   const SharedState& crash = NewCrashRecord();
//   if (fork() == 0) { RecordCrashOfCase(); ... }
//   end.places = CrashPlaces(crash);             // after the child has ended
#pragma once

#include "sim/plan/client/worker_protocol.h"

namespace cmapsim {
inline namespace unit {

// Forgets the last crash, and returns the memory that gets the next one. Call it before the fork.
[[nodiscard]] const SharedState& NewCrashRecord();
// Call this in the child, as the harness, so that the client does not see the handlers.
void RecordCrashOfCase();

}  // namespace unit
}  // namespace cmapsim
