// The lines below a row of the table that is not `ok`: whether to act, and which commands recover
// the cluster after such a failure.
#pragma once

#include <string>

#include "conformance/cluster/table/rows.h"

namespace cmapsim {
inline namespace cluster {

// For a finding that counts only with --strict: a sentence on whether pacemaker or corosync, and
// not the user's files, is likely at fault. `id` may also be a clause.
[[nodiscard]] std::string WhoseDefect(const std::string& id, const FailureRow& row);

// Returns those lines for one row, each command on its own. Empty: there is nothing to say.
[[nodiscard]] std::string AdviceOn(const FailureRow& row, const PlannedRow& planned);

}  // namespace cluster
}  // namespace cmapsim
