// Lists the situations into which a sweep and a fuzzing bring a program, beside single faults.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"

namespace cmapsim {
inline namespace programs {

// The judges know each of these trials by its form, so it must run as it is.
[[nodiscard]] std::vector<Trial> TrialsOfSituations(const Baseline& baseline);

// What the program does wrong without any disturbance.
[[nodiscard]] std::vector<ProgramFinding> FindingsOfBaseline(const Baseline& baseline);

}  // namespace programs
}  // namespace cmapsim
