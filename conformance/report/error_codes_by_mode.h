// The error codes of cmap_dispatch as a table: one row for each code, one column for each mode.
//
//   std::cout << FormatCodesSeen(reports, {.title = 18, .cell = 17}, options);
//
//   returns CS_ERR_   ONE              ALL              BLOCKING         ONE_NONBLOCKING
//   TRY_AGAIN         impossible       impossible       impossible       seen
//   INVALID_PARAM     seen             seen             not seen         seen
//
// Both tables are empty if the check did not ask for these errors.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "conformance/report/words.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

struct ColumnWidths {
  size_t title = 0;
  size_t cell = 0;
};

// A code is seen if a dispatch on any of the targets returned it.
[[nodiscard]] std::string FormatCodesSeen(std::span<const TargetReport> reports,
                                          ColumnWidths widths, const TextOptions& options);

// Each cell has the numbers of generated and of fixed cases.
[[nodiscard]] std::string FormatCodesCounted(const TargetReport& report);

}  // namespace report
}  // namespace cmapsim
