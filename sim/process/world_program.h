// The calls of a program in a world, for plans with faults of its host, and for
// traces: counts them, injects faults, and notes them. Then they are real.
//
//   if (IsCountedInWorld()) CountCalls();   // before its main
#pragma once

namespace cmapsim {
inline namespace process {

[[nodiscard]] bool IsCountedInWorld();

// From now on this thread runs the program.
void CountCalls();

}  // namespace process
}  // namespace cmapsim
