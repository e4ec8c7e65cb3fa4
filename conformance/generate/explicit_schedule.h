// Replaces a generated schedule by the switches that it produced.
//
//   Plan plan = ...;  // schedule: {one_in: 4}
//   auto trace = target.Run(plan, TraceLevel::kHost);
//   const Plan same = ExplicitSchedule(plan, *trace);  // schedule: {switches: [...]}
//
// Both plans give the same API trace, and shrinking can remove the switches one by one. The trace
// must have the host level.
#pragma once

#include <string_view>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace generate {

// Returns the plan with the thread switches of `trace` in place of its random schedule.
[[nodiscard]] Plan ExplicitSchedule(Plan plan, std::string_view trace);

}  // namespace generate
}  // namespace cmapsim
