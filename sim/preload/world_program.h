// Switches on the counting and tracing of a program's C library calls in a world, and the injection
// of faults into them. Only runs with faults of the host or with a trace need it.
//
//   if (IsCountedInWorld()) CountCalls();   // before its main
#pragma once

namespace cmapsim {
inline namespace preload {

// Whether this process was started in a world that wants its calls counted.
[[nodiscard]] bool IsCountedInWorld();

// Sets up the counting for this process. From now on this thread's calls are those of client code.
void CountCalls();

}  // namespace preload
}  // namespace cmapsim
