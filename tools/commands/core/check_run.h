// Runs a check, from its options to its reports. `cmapsim check` and Bazel tests share this.
//
//   CheckOptions options;
//   AddCheckOptions(*subcommand, options);
//   ...
//   Progress progress(stderr);
//   auto outcome = RunCheck(options, progress);      // or an error
//   auto told = WriteSearchReport(options.search, ReportOfCheck(*outcome, {}));
//   return outcome->status();
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "conformance/report/outcome.h"
#include "conformance/report/progress.h"
#include "conformance/report/record/recorded_check.h"
#include "conformance/report/words.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/search/search_report.h"
#include "tools/commands/core/target/check_targets.h"

namespace cmapsim {
inline namespace tools {

// The options of `cmapsim check`.
struct CheckOptions : CheckTargetOptions {
  double shrink_seconds = 10;
  bool fail_fast = false;
  SearchOptions search;

  // Not on the command line.
  bool is_brief = false;  // a summary follows, so only the first cause is shown before it
  std::chrono::steady_clock::time_point shrink_deadline =
      std::chrono::steady_clock::time_point::max();
};

// Adds the options of a check to the subcommand. Call CommandLine::SetForms first.
void AddCheckOptions(CommandLine& command, CheckOptions& options);

// The results of a check, and why it stopped early, if it did.
struct CheckOutcome : CheckResults {
  // Why the check is not complete. Empty if it is. The reports have the results until then.
  std::string problem;

  // The exit status (exit_status.h): that of OutcomeOf, or kInterruptedStatus if the user
  // interrupted the check.
  [[nodiscard]] int status() const;
};

// Runs the check on the targets that the options select. Fails after wrong use, or if something is
// missing before the first result. Afterwards `options` name the files that were found.
[[nodiscard]] ErrorOr<CheckOutcome> RunCheck(CheckOptions& options, Progress& progress);

// Converts the results to records for JSON and JUnit XML, with the text of each finding's plan.
[[nodiscard]] std::vector<RecordedCheck> RecordsWithPlans(const CheckOutcome& outcome);

// Makes the report of a check, which keeps a reference to `outcome`. Its text is a summary of one
// screen, or the table of clauses if the user asks for some clauses or for all details.
[[nodiscard]] SearchReport ReportOfCheck(const CheckOutcome& outcome, TextOptions text);

}  // namespace tools
}  // namespace cmapsim
