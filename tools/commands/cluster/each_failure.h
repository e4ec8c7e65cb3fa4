// `cmapsim cluster` without a plan: tries each single failure, and prints a table.
#pragma once

#include <string>

#include "tools/commands/cluster/plan_file.h"

namespace cmapsim {
inline namespace tools {

struct FailureOptions {
  std::string clause;
  int jobs;
  std::string folder;  // for the plan and the trace of each row
};

// Returns the exit status.
[[nodiscard]] ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                                          const FailureOptions& options);

}  // namespace tools
}  // namespace cmapsim
