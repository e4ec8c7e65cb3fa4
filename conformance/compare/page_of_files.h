// Makes the HTML page of `cmapsim report` from result files of any kind.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "conformance/compare/result_file.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace compare {

// A table with more columns would be too wide to read.
inline constexpr size_t kMostReportTargets = 32;

// Returns an error if a file is empty or too old for a report, or if there are too many targets.
[[nodiscard]] ErrorOr<void> CheckReportable(const std::vector<ResultFile>& files);

// Returns the HTML. `files` must have passed CheckReportable.
[[nodiscard]] std::string PageOfFiles(const std::vector<ResultFile>& files);

}  // namespace compare
}  // namespace cmapsim
