// Finds a program that does not see the signal that ends it while changes keep coming.
//
// CS_DISPATCH_ALL returns only when no event is pending. If changes come faster than the callback
// handles them, that is never.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Adds a trial in which a tracked key changes steadily, from just before the plan's last signal.
void AddStream(const Baseline& baseline, std::vector<Trial>& trials);

// Tells whether the trial is the one that AddStream adds.
[[nodiscard]] bool IsStream(const Baseline& baseline, const Trial& trial);

// Finds a program that does not end during the changes of AddStream, but ends soon without them.
[[nodiscard]] MaybeFinding JudgeStream(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run,
                                       const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
