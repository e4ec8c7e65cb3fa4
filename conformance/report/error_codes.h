// The matrix of error codes as text: one row for each function, one column for each code.
//
//   std::cout << FormatErrorCodes(results, /*details=*/true);
//
//                       TRY_AGAIN      INVALID_PARAM  ...
//   cmap_dispatch       witnessed      witnessed
//   cmap_finalize       not reached    not reached
//
// It shows the results whose property is "errors/<function>/<code>". A pass is "witnessed"; a
// failure, expected or not, is "departs".
#pragma once

#include <string>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// Tells whether the result belongs to the matrix, and not to the table of clauses.
[[nodiscard]] bool IsErrorCodeResult(const Result& result);

// Formats the matrix. Empty: no result belongs to it. `details` also lists each plan and reason.
[[nodiscard]] std::string FormatErrorCodes(const std::vector<Result>& results, bool details);

}  // namespace report
}  // namespace cmapsim
