// The lines below a row of the table that is not `ok`: whether to act, and which commands recover
// the cluster after such a failure.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/table/rows.h"

namespace cmapsim {
inline namespace cluster {

// A sentence on whose defect a finding is that counts only with --strict.
[[nodiscard]] std::string WhoseDefect(const std::string& id, const FailureRow& row);

// Returns those lines for one row, each command on its own. Empty: there is nothing to say.
// `ids` are those of the findings of all its runs.
[[nodiscard]] std::string AdviceOn(const FailureRow& row, const PlannedRow& planned,
                                   const std::vector<std::string>& ids);

}  // namespace cluster
}  // namespace cmapsim
