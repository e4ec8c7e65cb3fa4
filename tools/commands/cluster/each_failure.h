// The *failure table*: a cluster is run with each single failure, and a row shows the outcome.
// `cmapsim cluster` prints it for the files of a real cluster, or with --each-failure.
#pragma once

#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// The flags --each-failure, --strict and --margins of `cmapsim cluster`.
struct TableOptions {
  bool each_failure = false;
  bool strict = false;
  bool margins = false;
};

// Whether to print the short form of the table: on a terminal, unless --verbose is given.
[[nodiscard]] bool IsTableBrief(const SearchOptions& options);

// Runs the plan's cluster with each single failure, prints the table, and returns the exit status.
// `has_unused`: a note has said that a part of the plan has no effect.
[[nodiscard]] ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                                          const SearchOptions& options, const TableOptions& table,
                                          bool has_unused);

}  // namespace tools
}  // namespace cmapsim
