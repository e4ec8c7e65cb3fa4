// Finds a program that shows and follows the keys below a prefix, but misses a new one.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Adds a trial for each prefix that it lists or tracks, in which a key like its siblings appears.
void AddNewKeys(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that ignores a key of AddNewKeys, but shows it if the key exists from the start.
[[nodiscard]] MaybeFinding JudgeNewKeys(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run,
                                        const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
