// The end of the output of the table of failures, which stays on the screen: the remedies, and last
// the worst problem with its own remedy.
#pragma once

#include <string>

#include "conformance/cluster/table/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

// The row's findings, if any, in plain words: "all nodes are off, and a resource runs nowhere".
[[nodiscard]] std::string FindingsInWords(const FailureRow& row);

// Returns that text. Each paragraph begins with a blank line. `fit` wraps all lines but commands.
[[nodiscard]] std::string FormatRemediesAndWorstProblem(const FailureTable& table,
                                                        std::string (*fit)(const std::string&));

}  // namespace cluster
}  // namespace cmapsim
