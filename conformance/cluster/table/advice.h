// The lines below a row of the table that is not `ok`: whether to act, and which commands recover
// the cluster after such a failure.
#pragma once

#include <string>

#include "conformance/cluster/table/rows.h"

namespace cmapsim {
inline namespace cluster {

// Whose defect a finding is that counts only with --strict. `id` may also be a clause.
[[nodiscard]] std::string WhoseDefect(const std::string& id, const FailureRow& row);

// Each command has a line of its own. Empty: there is nothing to say.
[[nodiscard]] std::string AdviceOn(const FailureRow& row, const PlannedRow& planned);

}  // namespace cluster
}  // namespace cmapsim
