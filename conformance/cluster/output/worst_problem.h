// The end of a table's output, which stays on the screen: the remedies, and last the worst problem
// with its own.
#pragma once

#include <string>

#include "conformance/cluster/report/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

// "all nodes are off, and a resource runs nowhere". Empty: the row has no finding.
[[nodiscard]] std::string FindingsInWords(const FailureRow& row);

// Each paragraph begins with a blank line. `fit` wraps the lines that are no commands.
[[nodiscard]] std::string FormatRemediesAndWorstProblem(const FailureTable& table,
                                                        std::string (*fit)(const std::string&));

}  // namespace cluster
}  // namespace cmapsim
