// How the service of a world gets its plan (snapshot/gate.h).
//
//   const Plan plan = AwaitPlan(ready);
//   if (!Prepare(plan)) GiveUp("why");
//   CallKernel(kPassGate);                  // the program goes on
#pragma once

#include <string>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace init {

// The byte by which the service tells the first process that it accepts clients.
inline constexpr char kServiceReady = '!';

// Writes kServiceReady to the descriptor `ready`, which starts the program. Waits until the program
// has reached main, and returns the plan.
[[nodiscard]] Plan AwaitPlan(int ready);
// Writes a line of cmapsim to standard error.
void Say(const std::string& line);
// Prints why the service cannot run, kills the program, and so ends the world.
[[noreturn]] void GiveUp(const std::string& why);

}  // namespace init
}  // namespace cmapsim
