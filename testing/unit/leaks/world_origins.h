// Gives origins.h the descriptors and threads of a body in a world. The C library also creates them
// without calling an interposed function, as in fopen, so this watches the system calls.
#pragma once

namespace cmapsim {
inline namespace unit {

// Call this in the world, after BeginOrigins.
void WatchCreatingSystemCalls();

}  // namespace unit
}  // namespace cmapsim
