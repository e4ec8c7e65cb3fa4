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

inline constexpr char kServiceReady = '!';

// Writes kServiceReady to `ready`, which starts the program. Returns the plan once that is at main.
[[nodiscard]] Plan AwaitPlan(int ready);
// Writes a line of cmapsim to standard error.
void Say(const std::string& line);
// Says why, and ends the world.
[[noreturn]] void GiveUp(const std::string& why);

}  // namespace init
}  // namespace cmapsim
