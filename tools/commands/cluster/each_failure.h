// `cmapsim cluster` with the files of a cluster, or with --each-failure: prints the table.
#pragma once

#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

struct TableOptions {
  bool each_failure = false;
  bool strict = false;
  bool margins = false;
};

// Whether the table is for a screen.
[[nodiscard]] bool IsTableBrief(const SearchOptions& options);

// Returns the exit status. `has_unused`: a note has said that a part of the plan has no effect.
[[nodiscard]] ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                                          const SearchOptions& options, const TableOptions& table,
                                          bool has_unused);

}  // namespace tools
}  // namespace cmapsim
