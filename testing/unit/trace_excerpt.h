// Selects the lines of a trace for the report of a failed test: the last ones, and all earlier ones
// that may be the cause.
//
//   Earlier faults, changes and errors:
//     0 @ 0 set CS_OK key=app.quota value=uint32:20
//     3 > 1 get_uint32 handle=h1 key=app.quota
//     5 * 0 service.reply.error nth=1
//     9 < 1 CS_ERR_TRY_AGAIN
//   The end of the trace:
//     ...
#pragma once

#include <string>
#include <string_view>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace unit {

// Returns a line with the step's number and arguments. The trace has only its operation and result.
[[nodiscard]] std::string ArgumentsOfStep(const Step& step);
// `steps` consists of the lines of ArgumentsOfStep.
[[nodiscard]] std::string TraceExcerpt(std::string_view trace, std::string_view steps);

}  // namespace unit
}  // namespace cmapsim
