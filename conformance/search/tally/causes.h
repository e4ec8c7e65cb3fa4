// Groups a target's failures by cause, for reports.
//
//   for (const CheckCause& cause : CausesOf(jobs, failing, situations)) ...  // the likeliest first
//
// A cause is likelier if its clause fails in more cases, and in a larger share of the cases that
// judge it. A clause that the defect breaks fails nearly always; one that it only disturbs fails
// now and then. Documented clauses come before undocumented ones.
#pragma once

#include <vector>

#include "conformance/search/search.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace search {

// Returns the causes, the likeliest first. `failing` and `situations` are those of the report. A
// failing result without a case, which is derived or comes from a fixed case, joins the cause of
// its clause or gets one of its own.
[[nodiscard]] std::vector<CheckCause> CausesOf(const std::vector<SearchJob>& jobs,
                                               const std::vector<const Result*>& failing,
                                               const std::vector<SituationSummary>& situations);

}  // namespace search
}  // namespace cmapsim
