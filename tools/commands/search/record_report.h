// Tells the results of the searches that are no check of a library (search_report.h).
#pragma once

#include <string>

#include "conformance/results/result_file.h"
#include "tools/commands/core/search/search_report.h"

namespace cmapsim {
inline namespace tools {

// Makes the report's JSON and JUnit XML of the concluded records.
[[nodiscard]] ErrorOr<void> TellRecords(const SearchOptions& options, SearchReport report,
                                        const ResultFile& records);

// For a sweep or a fuzzing. Gives the record its outcome, and the text its last line. Returns the
// exit status.
[[nodiscard]] int TellSearch(const SearchOptions& options, RecordedSearch record,
                             const std::string& text);

}  // namespace tools
}  // namespace cmapsim
