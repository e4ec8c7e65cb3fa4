// Finds programs that lose a wake-up: a change comes while they still work on the one before, and
// they do not see it until something else wakes them.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Adds trials in which a key changes twice within a short time, after the last change of the plan.
void AddBursts(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that misses the second change of a trial of AddBursts; it may skip the first. The
// runs that show this are cut off before the program is told to end, because that wakes it, too.
[[nodiscard]] MaybeFinding JudgeBurst(const Baseline& baseline, const Trial& trial,
                                      const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
