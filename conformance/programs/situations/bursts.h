// Finds programs that lose a wake-up: a change comes while they still work on the one before, and
// they do not see it until something else wakes them.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Adds trials in which a key changes twice within a short time, after the last change of the plan.
void AddBursts(const Baseline& baseline, std::vector<Trial>& trials);

// The program may skip the first of the two changes, but not the second. The runs that show it are
// cut off before the program is told to end, because that wakes it, too.
[[nodiscard]] MaybeFinding JudgeBurst(const Baseline& baseline, const Trial& trial,
                                      const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
