// Sums up which error codes cmap_dispatch returned in each mode, in generated and in written cases.
//
//   report.dispatch_modes = DispatchModesMet(jobs, written, "*", observation_judge);
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/search/search.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace search {

// Returns the summary of each dispatch mode. Empty: the glob selects neither an error code of
// cmap_dispatch nor the errno matrix.
[[nodiscard]] std::vector<DispatchModeSummary> DispatchModesMet(
    const std::vector<SearchJob>& jobs, const WrittenCases& written, std::string_view clause_glob,
    const ObservationJudge& observation_judge);

// Returns the effect of each known departure of cmap_dispatch that these situations have shown,
// sorted.
[[nodiscard]] std::vector<std::string> DispatchDepartures(const std::vector<SituationSummary>& met,
                                                          const Expectations& known);

}  // namespace search
}  // namespace cmapsim
