// Formats the result of a sweep: its counts, the known findings, and one line for each new finding,
// with its plan.
//
//   MarkKnown(report, known);
//   auto written = WriteFindings(report, "cmapsim-findings/sweep", info);
//   std::string text = FormatSweep(report);
#pragma once

#include <string>

#include "conformance/sweep/sweep.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace sweep {

// Returns the finding's id without the errnos or error codes of its faults. Reports group by it.
[[nodiscard]] std::string WithoutErrors(const SweptFinding& found);

// Gives each finding that matches an entry of `known` the reason and the glob of that entry.
void MarkKnown(LibrarySweepReport& report, const KnownFindings& known);

// Writes the plan of each finding that is not known, and gives the finding its path.
[[nodiscard]] ErrorOr<void> WriteFindings(LibrarySweepReport& report, const std::string& directory,
                                          const TargetInfo& target);

// "single faults: 80 planned; 12 of 12 fault points hit; ...: complete"
[[nodiscard]] std::string FormatSweepCounts(const std::string& what, const SweepCounts& counts,
                                            bool is_sample = false);

// Formats the whole report, except the last line with the outcome.
[[nodiscard]] std::string FormatSweep(const LibrarySweepReport& report);

}  // namespace sweep
}  // namespace cmapsim
