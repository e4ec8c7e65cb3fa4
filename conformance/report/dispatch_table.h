// The table of cmap_dispatch: the four modes against the kinds of faults and the error codes.
//
//   std::cout << FormatDispatchVerdicts(reports, fails, options);
//
//   cmap_dispatch, simulated / real service
//                     ONE            ALL            BLOCKING       ONE_NONBLOCKING
//   signal            pass / pass    pass / pass    pass / fail    pass / pass
//   TRY_AGAIN         impossible     impossible     impossible     pass / pass
//
// Each text is empty if no case was judged in a cell.
#pragma once

#include <span>
#include <string>

#include "conformance/report/words.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// Formats the table with verdicts, summed over each service's targets. `fails`: the check failed.
[[nodiscard]] std::string FormatDispatchVerdicts(std::span<const TargetReport> reports, bool fails,
                                                 const TextOptions& options);

// One table for each service, with the number of cases in each cell.
[[nodiscard]] std::string FormatDispatchCounts(std::span<const TargetReport> reports,
                                               const TextOptions& options);

// For each error code: how it is injected, its plan, and why a mode cannot return it.
[[nodiscard]] std::string FormatDispatchCauses(std::span<const TargetReport> reports);

}  // namespace report
}  // namespace cmapsim
