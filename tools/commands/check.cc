// Adds --cluster and --baseline to the core's `check`.

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "conformance/compare/compare.h"
#include "conformance/report/terminal/wrap.h"
#include "tools/commands/cluster/cluster_rules.h"
#include "tools/commands/cluster/searches.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/check_command.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/output.h"
#include "tools/commands/search/merged_results.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Prints what changed since the old results, and returns the exit status.
ErrorOr<int> PrintComparisonWithOldResults(const std::vector<RecordedTarget>& old_results,
                                           const CheckOutcome& outcome, bool to_results) {
  const Comparison comparison = Compare(old_results, RecordsOf(outcome));
  std::string text = "\ncompared with the baseline\n" + FormatComparison(comparison);
  // If the check is incomplete, print its outcome last, because that explains exit status 2.
  if (comparison.status() == kConforms && outcome.status() == kProblem) {
    if (!outcome.reports.empty()) text += OutcomeOf(outcome.reports, outcome.scope).line + "\n";
  }
  if (!to_results) {
    Inform(text.substr(0, text.size() - 1));
  } else if (auto written = WriteText(text); !written) {
    return Error(written.error());
  }
  if (comparison.status() != kConforms) return comparison.status();
  // Failures that the old results have too do not count, but an incomplete check gets status 2.
  if (!outcome.scope.undone.empty()) return kProblem;
  return outcome.status() == kFinding ? kConforms : outcome.status();
}

ErrorOr<CompareCheck> ComparisonWithOldResults(const SearchOptions& options) {
  auto old_results = ReadOldResults(options.old_results, options.limits.shard);
  if (!old_results) return Error(old_results.error());
  return CompareCheck(std::bind_front(&PrintComparisonWithOldResults, std::move(*old_results)));
}

}  // namespace

Command AddCheck(CommandLine& line, const std::string& findings_directory) {
  return AddCheck(line, findings_directory,
                  {&AddClusterRules, &CheckClusters, &ComparisonWithOldResults});
}

}  // namespace tools
}  // namespace cmapsim
