// Collects the trials of this directory. Each brings a program into a difficult situation, such as
// a burst of changes. A sweep and a fuzzing run them in addition to single faults.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"

namespace cmapsim {
inline namespace programs {

// Returns all such trials for this program. Do not mutate them: the judges know each by its form.
[[nodiscard]] std::vector<Trial> TrialsOfSituations(const Baseline& baseline);

// What the program does wrong without any disturbance.
[[nodiscard]] std::vector<ProgramFinding> FindingsOfBaseline(const Baseline& baseline);

}  // namespace programs
}  // namespace cmapsim
