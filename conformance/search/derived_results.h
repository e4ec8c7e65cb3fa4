// Completes the results of a check. Clauses that no property exercises get theirs from the clauses
// that they are judged as, or from whether the target has the function that the clause declares.
//
//   CompleteResults(target.info(), asked, /*first_shard=*/true, results);
#pragma once

#include <vector>

#include "conformance/search/target_report.h"
#include "conformance/spec/clause_filter.h"
#include "conformance/targets/target.h"

namespace cmapsim {
inline namespace search {

// Adds the derived results. Before, `results` has those of all exercised clauses; afterwards it has
// those that the user asked for, in the order of the clause register. A clause that has a result
// gets no second one. Only the first shard adds "not reached" for clauses without any case.
void CompleteResults(const TargetInfo& target, const ClauseFilter& asked, bool first_shard,
                     std::vector<Result>& results);

}  // namespace search
}  // namespace cmapsim
