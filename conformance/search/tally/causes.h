// Groups a target's failures by cause, for reports.
//
//   for (const Cause& cause : CausesOf(jobs, failing, situations)) ...  // the likeliest first
//
// A cause is likelier if its clause fails in more cases, and in a larger share of the cases that
// judge it. A clause that the defect breaks fails nearly always; one that it only disturbs fails
// now and then. Documented clauses come before undocumented ones.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/judge/verdict.h"
#include "conformance/search/search.h"
#include "conformance/search/tally/situations_met.h"

namespace cmapsim::inline search {

struct Cause {
  std::string clause;  // the clause that failed first
  Situation situation;
  int64_t cases = 0;  // cases in which it failed first
  int64_t of = 0;     // cases that judged it in this situation
  // From a result that fails as the clause mostly does: what was expected and seen, the
  // plan that shows it, and the property that drew it.
  std::string detail = {};
  std::string plan = {};
  std::string property = {};
  std::vector<std::string> also = {};  // other clauses that failed in the same cases
};

// `failing` and `situations` are those of the report. A failing result without a case, which is
// derived or comes from a fixed case, joins the cause of its clause or gets one of its own.
[[nodiscard]] std::vector<Cause> CausesOf(const std::vector<SearchJob>& jobs,
                                          const std::vector<const Result*>& failing,
                                          const std::vector<SituationMet>& situations);

}  // namespace cmapsim::search
