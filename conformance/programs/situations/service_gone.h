// Finds programs that go on as if corosync were there when it has gone for ever.
//
// A *leader* is a program that sets a key only if nobody else has set it, and does something only
// while it has the key. Without corosync it cannot know whether it still has it.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Adds a trial in which the service dies early in the program's life, and does not come back.
void AddServiceGone(const Baseline& baseline, std::vector<Trial>& trials);

// Judges the trial of AddServiceGone. Finds a program that keeps showing values without a word
// about the loss, and a leader that keeps acting as one, whatever it says.
[[nodiscard]] MaybeFinding JudgeServiceGone(const Baseline& baseline, const Trial& trial,
                                            const ProgramOutcome& run,
                                            const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
