// What a run of a cluster amounts to, as a row of the table of failures.
//
//   RowOfFailure("alpha dies", trace, "*").course == "beta fences alpha; vip moves to beta"
#pragma once

#include <string>

#include "conformance/cluster/clause_results.h"
#include "conformance/search/findings/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

// `failure`: the kind of the row; empty if the run is not of a table. `glob`: of the ids that
// count. `must_serve`: the row is also down if it is so just before its last step.
[[nodiscard]] FailureRow RowOfFailure(const std::string& failure, const ClusterTrace& trace,
                                      const std::string& glob, bool must_serve = false);
// "none", "3.2 s" or "lasts"
[[nodiscard]] std::string FormatOutage(int64_t milliseconds, bool lasts);

[[nodiscard]] ClusterTrace BeforeLastStep(ClusterTrace trace);
[[nodiscard]] NodeSet QuorateInEnd(const ClusterTrace& trace);

}  // namespace cluster
}  // namespace cmapsim
