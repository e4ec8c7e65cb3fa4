// The end of each search and of each merge: a record gets its outcome, and the reports are made
// from the concluded records.
//
//   const ResultFile records = {.path = {}, .targets = {Concluded(results)}};
//   FormatJunit(records);
#pragma once

#include <string>
#include <vector>

#include "conformance/report/results/result_file.h"

namespace cmapsim {
inline namespace report {

// Adds all that follows from the counts, the findings and the problem. Call it once per record.
[[nodiscard]] RecordedTarget Concluded(RecordedTarget record);
[[nodiscard]] RecordedSearch Concluded(RecordedSearch record);

// `skipped`: as in CheckResults.
[[nodiscard]] std::string FormatJunit(const ResultFile& records,
                                      const std::vector<std::string>& skipped = {});

}  // namespace report
}  // namespace cmapsim
