// Runs a check, from its options to its reports. `cmapsim check` and Bazel tests share this.
//
//   CheckOptions options;
//   AddCheckOptions(*subcommand, options);
//   ...
//   Progress progress(stderr);
//   auto outcome = RunCheck(options, progress);      // or an error
//   auto told = Tell(options.search, ReportOfCheck(options.search, *outcome, {}));
//   return outcome->status();
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "conformance/report/outcome.h"
#include "conformance/report/progress.h"
#include "conformance/report/results/recorded_check.h"
#include "conformance/report/words.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/search/search_report.h"
#include "tools/commands/core/target/target_options.h"

namespace cmapsim {
inline namespace tools {

struct CheckOptions {
  TargetOptions target;
  std::string service = "both";
  std::string transport = "both";
  std::string expectations;  // a file; empty: the known departures of corosync
  double shrink_seconds = 10;
  SearchOptions search;

  // Not on the command line.
  bool is_brief = false;  // only the first finding is announced, and no plan is shown
  std::chrono::steady_clock::time_point shrink_deadline =
      std::chrono::steady_clock::time_point::max();
};

// The command must have its forms.
void AddCheckOptions(CommandLine& command, CheckOptions& options);

struct CheckOutcome : CheckResults {
  // Why the check is not complete. Empty if it is. The reports have the results until then.
  std::string problem;

  // The exit status (exit_status.h): that of OutcomeOf, or kInterruptedStatus if the user
  // interrupted the check.
  [[nodiscard]] int status() const;
};

// Fails after wrong use, or if something is missing before the first result. Afterwards `options`
// name the files that were found.
[[nodiscard]] ErrorOr<CheckOutcome> RunCheck(CheckOptions& options, Progress& progress);

// Reads the plans of the findings from their files.
[[nodiscard]] std::vector<RecordedCheck> RecordsWithPlans(const CheckOutcome& outcome);

// Its text is one screen. A user who asks for some clauses, or for all details, gets the table.
// The report refers to `outcome`.
[[nodiscard]] SearchReport ReportOfCheck(const CheckOutcome& outcome, TextOptions text);

}  // namespace tools
}  // namespace cmapsim
