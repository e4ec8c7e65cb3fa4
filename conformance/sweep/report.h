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

// Findings that differ only in their error are told together, under this name.
[[nodiscard]] std::string WithoutErrors(const SweptFinding& found);

void MarkKnown(UnitReport& report, const KnownFindings& known);

// Writes the plan of each finding that is not known, and gives the finding its path.
[[nodiscard]] ErrorOr<void> WriteFindings(UnitReport& report, const std::string& directory,
                                          const TargetInfo& target);

// "one at a time: 12 points, 12 of them taken; 80 faults, ...: complete"
[[nodiscard]] std::string FormatSweepCounts(const std::string& what, const SweepCounts& counts,
                                            bool is_sample = false);

// All but the last line.
[[nodiscard]] std::string FormatSweep(const UnitReport& report);

}  // namespace sweep
}  // namespace cmapsim
