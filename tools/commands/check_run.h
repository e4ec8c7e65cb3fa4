// Runs a check, from its options to its reports. `cmapsim check` and Bazel tests share this.
//
//   CheckOptions options;
//   AddCheckOptions(*subcommand, options);
//   ...
//   Progress progress(stderr);
//   auto outcome = RunCheck(options, progress);      // or an error
//   std::cout << FormatForPeople(*outcome, {});
//   return outcome->status();
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "conformance/report/outcome.h"
#include "conformance/report/progress.h"
#include "conformance/report/results/result_file.h"
#include "conformance/report/words.h"
#include "sim/core/error_or.h"
#include "tools/commands/target/target_options.h"

namespace cmapsim {
inline namespace tools {

struct CheckOptions {
  TargetOptions target;
  std::string service = "both";
  std::string transport = "both";
  std::string expectations;  // a file; empty: the known departures of corosync
  std::string clause = "*";
  uint64_t seed = 1;
  int64_t cases = 0;  // 0: the defaults
  double shrink_seconds = 10;

  // Not on the command line.
  std::string findings_folder = "cmapsim-findings";
  Shard shard;
  std::chrono::steady_clock::time_point shrink_deadline =
      std::chrono::steady_clock::time_point::max();
};

void AddCheckOptions(CommandLine& command, CheckOptions& options);

struct CheckOutcome : CheckResults {
  // Why the check is not complete. Empty if it is. The reports have the results until then.
  std::string trouble;

  // The exit status (exit_status.h): that of OutcomeOf, or kInterruptedStatus if the user
  // interrupted the check.
  [[nodiscard]] int status() const;
};

// Fails after wrong use, or if something is missing before the first result.
[[nodiscard]] ErrorOr<CheckOutcome> RunCheck(const CheckOptions& options, Progress& progress);

// Formats one screen. A user who asks for some clauses, or for all details, gets the table.
[[nodiscard]] std::string FormatForPeople(const CheckResults& check, TextOptions options);
// Makes the records of a result file, with the plans of the findings.
[[nodiscard]] std::vector<RecordedTarget> RecordsWithPlans(const CheckResults& check);

}  // namespace tools
}  // namespace cmapsim
