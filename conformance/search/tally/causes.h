// Groups a target's failures by cause, for reports.
//
//   for (const CheckCause& cause : CausesOf(jobs, failing, situations)) ...  // most cases first
//
// Failures with the same fault and effect are one cause (fault_blame.h), whatever the function.
// The likeliest of them describes it: the one whose clause fails in more cases, and in a larger
// share of the cases that judge it. A clause that the defect breaks fails nearly always; one that
// it only disturbs fails now and then.
#pragma once

#include <vector>

#include "conformance/search/search.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace search {

// Returns the causes by their number of cases, those of documented clauses first. `failing` and
// `situations` are those of the report. A failing result without a case, which is derived or comes
// from a written case, joins the cause of its clause or gets one of its own.
[[nodiscard]] std::vector<CheckCause> CausesOf(const std::vector<SearchJob>& jobs,
                                               const std::vector<const Result*>& failing,
                                               const std::vector<SituationSummary>& situations);

// Returns the number of cases in which the clause had this outcome in this situation.
[[nodiscard]] int64_t CasesWith(const std::vector<SituationSummary>& situations,
                                std::string_view clause, std::string_view situation,
                                std::string_view outcome);

// Adds the counts and the clauses of a cause to another one that has the same defect.
void MergeCause(const CheckCause& cause, CheckCause& into);

}  // namespace search
}  // namespace cmapsim
