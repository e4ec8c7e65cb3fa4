// The first place at which a run leaves the baseline run.
#pragma once

#include <cstdint>
#include <string>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

// The number of the first line of the run's trace that the baseline's lacks, apart from times and
// the host level. 0: there is none.
[[nodiscard]] int64_t FirstOtherLine(const ProgramOutcome& baseline, const ProgramOutcome& run);

// Both traces around that line, and then the first differences in the program's output and log.
[[nodiscard]] std::string FormatDivergence(const ProgramOutcome& baseline,
                                           const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
