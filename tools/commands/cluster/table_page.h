// Formats the table of failures (each_failure.h) as one self-contained HTML page without a script.
#pragma once

#include <string>

#include "conformance/compare/result_file.h"

namespace cmapsim {
inline namespace tools {

[[nodiscard]] std::string FormatTablePage(const RecordedTarget& results);

}  // namespace tools
}  // namespace cmapsim
