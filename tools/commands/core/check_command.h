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

// What `check` does with --cluster and with --baseline. Both need more than the core, because old
// results may be of any kind.
struct CheckExtensions {
  void (*add_cluster_rules)(CommandLine& line);
  ErrorOr<int> (*check_clusters)(SearchOptions& options, const std::string& corosync);
  ErrorOr<CompareCheck> (*read_baseline)(const SearchOptions& options);
};

[[nodiscard]] Command AddCheck(CommandLine& line, const std::string& findings_directory,
                               const CheckExtensions& extensions);

}  // namespace tools
}  // namespace cmapsim
