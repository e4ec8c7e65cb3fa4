// The HTML page of result files of any kind.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "conformance/results/result_file.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace results {

// A table with more columns would be too wide to read.
inline constexpr size_t kMostReportTargets = 32;

// The error names the file that cannot be shown, and why.
[[nodiscard]] ErrorOr<void> CheckReportable(const std::vector<ResultFile>& files);

// `files` must have passed CheckReportable.
[[nodiscard]] std::string PageOfFiles(const std::vector<ResultFile>& files);

}  // namespace results
}  // namespace cmapsim
