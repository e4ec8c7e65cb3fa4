// The page of a table of failures, to hand in: one file without a script.
#pragma once

#include <string>

#include "conformance/results/result_file.h"

namespace cmapsim {
inline namespace tools {

[[nodiscard]] std::string FormatTablePage(const RecordedTarget& results);

}  // namespace tools
}  // namespace cmapsim
