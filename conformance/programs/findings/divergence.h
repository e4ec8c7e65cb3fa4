// Finds and shows the first place at which a run of a program differs from its baseline run.
#pragma once

#include <cstdint>
#include <string>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

// Returns the number of the first line of the run's trace that the baseline's lacks. Times and
// interposed calls are ignored. 0: there is none.
[[nodiscard]] int64_t FirstOtherLine(const ProgramOutcome& baseline, const ProgramOutcome& run);

// Formats both traces around FirstOtherLine, and the first differences in output and log.
[[nodiscard]] std::string FormatDivergence(const ProgramOutcome& baseline,
                                           const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
