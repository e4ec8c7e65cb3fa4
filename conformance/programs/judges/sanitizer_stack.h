// Reads from a sanitizer's report what has happened, and where.
#pragma once

#include <string>
#include <string_view>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

// Tells whether the report (SanitizerReport) only tells of a signal that would have ended the
// program anyway. Even a build for coverage has the runtime that prints such reports.
[[nodiscard]] bool IsReportOfSignal(std::string_view report);

// Returns the call stack of the run's first sanitizer report, in the form of ProgramOutcome::where.
[[nodiscard]] std::string StackOfReport(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
