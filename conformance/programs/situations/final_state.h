// Finds programs that show a state which is not the map's: they read it rightly when they start,
// and wrongly when it changes.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Adds trials with unusual changes after the plan's last one: a text gets longer than its buffer,
// or is no number; a key is deleted and made again; all keys change at once.
void AddChanges(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that shows another state after changes by others than if it starts after them.
[[nodiscard]] MaybeFinding JudgeFinalState(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run,
                                           const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
