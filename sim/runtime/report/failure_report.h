// The end of the report of a failed test or of a fuzzer's finding: the last lines of the trace, the
// earlier ones that may be the cause, and the plan.
//
//   Earlier faults, changes and errors:
//     0 @ 0 set CS_OK key=app.quota value=uint32:20
//     3 > 1 get_uint32 handle=h1 key=app.quota
//     5 * 0 service.reply.error nth=1
//     9 < 1 CS_ERR_TRY_AGAIN
//   The end of the trace:
//     ...
//   The plan, for `cmapsim run --plan=FILE -- PROGRAM`:
//   ---
//   cmapsim: 1
//   ...
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace runtime {

// The steps of `plan` have the ids that they have in the trace. `beyond_plan` has what has happened
// that a plan cannot express, as sentences without a full stop.
[[nodiscard]] std::string FailureReport(std::string_view trace, const Plan& plan,
                                        const std::vector<std::string>& beyond_plan);

}  // namespace runtime
}  // namespace cmapsim
