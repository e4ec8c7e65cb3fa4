// Formats reports as text for people. Each target has a table of clauses and verdicts, an
// explanation of everything that is no pass, and the counts. The last line sums up the check
// (outcome.h).
//
//   std::cout << FormatTable(check, {.colour = isatty(1)});
#pragma once

#include <string>

#include "conformance/report/outcome.h"
#include "conformance/report/words.h"

namespace cmapsim {
inline namespace report {

[[nodiscard]] std::string FormatTable(const CheckResults& check, const TextOptions& options = {});

}  // namespace report
}  // namespace cmapsim
