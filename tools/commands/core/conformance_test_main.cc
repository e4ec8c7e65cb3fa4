// The program behind cmap_conformance_test (conformance/defs.bzl): runs a check as a Bazel test. It
// takes the options of `cmapsim check`, and Bazel's settings from the environment. The report for
// people goes to standard output, JUnit XML to Bazel's file, and findings to the undeclared
// outputs. If the machine failed and not the library, it tells Bazel.

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <string>
#include <vector>

#include "conformance/report/page/page.h"
#include "conformance/report/progress.h"
#include "conformance/report/record/report_data.h"
#include "tools/commands/core/check_run.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/start/bazel_variables.h"
#include "tools/commands/core/target/machine_limits.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Also writes a page for people.
ErrorOr<void> WriteReports(const BazelTest& bazel, const SearchOptions& options,
                           const CheckOutcome& outcome) {
  auto told = WriteSearchReport(options, ReportOfCheck(outcome, {}));
  // There are no reports to write if every target was skipped.
  if (!told || bazel.outputs_dir.empty() || outcome.reports.empty()) return told;
  const std::vector<RecordedCheck> records = RecordsWithPlans(outcome);
  std::vector<ShownTarget> shown;
  shown.reserve(records.size());
  for (const RecordedCheck& record : records) shown.push_back({"result.json", &record});
  return WriteOutput(bazel.outputs_dir + "/report.html", FormatPage(ReportData(shown)));
}

bool IsFlaky(const Result& result) {
  return result.verdict == Verdict::kFlaky || result.compatible == Verdict::kFlaky;
}

// Why the machine caused the failure, and not the library. Empty if it did not.
std::string DescribeMachineFailure(const CheckOutcome& outcome) {
  if (Interrupted() || outcome.problem == kEndedAtFirstFailure) return {};
  if (!outcome.problem.empty()) return outcome.problem;
  if (outcome.status() != kProblem) return {};
  for (const TargetReport& report : outcome.reports) {
    const auto flaky = std::find_if(report.results.begin(), report.results.end(), IsFlaky);
    if (flaky != report.results.end()) {
      return report.target.name + ": " + flaky->clause + " is flaky: " + flaky->detail;
    }
  }
  return {};
}

int Run(CheckOptions& options) {
  const auto begin = std::chrono::steady_clock::now();
  const auto bazel = BeginBazelTest();
  if (!bazel) return FailWith(bazel.error());
  ApplyBazelSettings(*bazel, begin, options);
  if (const auto enough = CheckLimits(); !enough) {
    ReportMachineFailure(*bazel, enough.error());
    return FailWith(enough.error());
  }
  InstallInterruptHandlers();  // Bazel sends SIGTERM at the test's timeout
  Progress progress(stderr);
  const auto outcome = RunCheck(options, progress);
  if (!outcome) return FailWith(outcome.error());
  if (auto written = WriteReports(*bazel, options.search, *outcome); !written) {
    ReportMachineFailure(*bazel, written.error());
    return FailWith(written.error());
  }
  if (const std::string failure = DescribeMachineFailure(*outcome); !failure.empty()) {
    ReportMachineFailure(*bazel, failure);
  }
  if (!outcome->problem.empty() && outcome->problem != kEndedAtFirstFailure)
    static_cast<void>(FailWith(outcome->problem));
  return outcome->status();
}

int Main(int argc, char** argv) {
  StartCommand(argc > 0 ? argv[0] : "");
  CommandLine line("Test runner for the Bazel rule cmap_conformance_test", "check");
  line.SetForms({.usual = kCheckInTest});
  CheckOptions options;
  AddCheckOptions(line, options);
  line.LetLastValueWin();  // --test_arg follows the rule's attributes
  if (const auto status = line.Parse(argc, argv, FailWith)) return *status;
  return ExitStatusOf(Run(options));
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  return cmapsim::RunTestProgram("cmap_conformance_test", &cmapsim::Main, argc, argv);
}
