// Reports the results of all searches except the check of a library (see search_report.h).
#pragma once

#include <string>

#include "conformance/compare/result_file.h"
#include "tools/commands/core/search/search_report.h"

namespace cmapsim {
inline namespace tools {

// Writes `report` like WriteSearchReport, with JSON and JUnit XML from the finished `records`.
[[nodiscard]] ErrorOr<void> WriteReportOfRecords(const SearchOptions& options, SearchReport report,
                                                 const ResultFile& records);

// Reports a finished sweep or fuzzing: decides the record's outcome, appends it to `text` as the
// last line, and writes all formats. Returns the exit status.
[[nodiscard]] int ConcludeAndReportSearch(const SearchOptions& options, RecordedSearch record,
                                          const std::string& text);

}  // namespace tools
}  // namespace cmapsim
