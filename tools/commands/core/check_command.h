// cmapsim check: runs the suite against a client library, simulated and live.
#pragma once

#include <functional>
#include <string>

#include "tools/commands/core/check_run.h"
#include "tools/commands/core/command.h"

namespace cmapsim {
inline namespace tools {

// Prints what has changed since old results, and returns the exit status. `to_results`: it prints
// behind the results, and not on standard error.
using CompareCheck = std::function<ErrorOr<int>(const CheckOutcome& outcome, bool to_results)>;

// The functions that implement --cluster and --baseline for `check`. The caller supplies them,
// because they need code outside of this directory.
struct CheckExtensions {
  void (*add_cluster_rules)(CommandLine& line);
  ErrorOr<int> (*check_clusters)(SearchOptions& options, const std::string& corosync);
  ErrorOr<CompareCheck> (*comparison_with_old_results)(const SearchOptions& options);
};

// Adds the subcommand `check` and its options to the command line.
[[nodiscard]] Command AddCheck(CommandLine& line, const std::string& findings_directory,
                               const CheckExtensions& extensions);

}  // namespace tools
}  // namespace cmapsim
