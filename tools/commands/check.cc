// cmapsim check: runs the suite against a client library, simulated and live.

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "conformance/fixed/read_file.h"
#include "conformance/report/junit.h"
#include "conformance/report/progress.h"
#include "conformance/report/results/compare.h"
#include "conformance/report/results/result_file.h"
#include "conformance/report/results/update_expectations.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/lists.h"
#include "conformance/spec/expectations.h"
#include "tools/commands/check_run.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct CheckCommandOptions {
  CheckOptions check;
  std::string format = "table";
  std::string output;
  std::string baseline;
  std::string update_expectations;
  bool bisect = false;
  bool verbose = false;
};

std::string Format(const CheckCommandOptions& options, const CheckOutcome& outcome,
                   Progress& progress) {
  if (options.format == "table") {
    return FormatForPeople(outcome, {.colour = options.output.empty() && OutputHasColours(),
                                     .width = options.output.empty() ? OutputWidth() : 0,
                                     .verbose = options.verbose});
  }
  for (const std::string& line : outcome.skipped) progress.Say(line);
  return options.format == "junit" ? FormatJunit(outcome) : FormatJson(RecordsWithPlans(outcome));
}

// Whether the results are a table on standard output, whose last line is the result.
bool EndsWithResult(const CheckCommandOptions& options) {
  return options.format == "table" && options.output.empty();
}

// The result of the whole check in one line.
std::string ResultLine(const CheckOutcome& outcome) {
  return OutcomeOf(outcome.reports, outcome.asking).line;
}

// Prints what changed since the baseline, and returns the exit status.
ErrorOr<int> CompareWith(const std::vector<RecordedTarget>& baseline, const CheckOutcome& outcome,
                         bool to_results) {
  const Comparison comparison = Compare(baseline, RecordsOf(outcome));
  std::string text = "\ncompared with the baseline\n" + FormatComparison(comparison);
  // The last line is the reason for the exit status.
  const bool newly = comparison.Count(Change::Kind::kNewlyFailing) > 0;
  if (!newly && comparison.trouble.empty() && outcome.status() == kTrouble) {
    if (!outcome.reports.empty()) text += ResultLine(outcome) + "\n";
  }
  if (!to_results) {
    Inform(text.substr(0, text.size() - 1));
  } else if (auto written = WriteText(text); !written) {
    return Error(written.error());
  }
  if (newly) return kFinding;
  if (!comparison.trouble.empty()) return kTrouble;
  // Failures that the baseline has too do not count. Trouble still counts.
  if (!outcome.asking.undone.empty()) return kTrouble;
  return outcome.status() == kFinding ? kConforms : outcome.status();
}

// Writes new expectations from this run, and prints each change.
ErrorOr<void> WriteExpectations(const CheckCommandOptions& options, const CheckOutcome& outcome) {
  const std::string& input = options.check.expectations;
  const auto text = input.empty() ? std::string(CorosyncExpectationsText()) : ReadFile(input);
  if (!text) return Error("--expectations=" + input + ": " + text.error());
  const std::string& path = options.update_expectations;
  const auto update = UpdateExpectations(*text, outcome.reports, outcome.identity.command);
  if (!update) return Error("--update-expectations=" + path + ": " + update.error());
  for (const std::string& change : update->changes) Inform(change);
  Inform("expectations: " + path + ", " + Count(update->changes.size(), "change"));
  return WriteOutput(path, update->text);
}

int Run(const CheckCommandOptions& options) {
  if (auto ready = CheckOutput("--update-expectations", options.update_expectations,
                               {options.check.expectations, options.output, options.baseline});
      !ready) {
    return FailWith(ready.error());
  }
  if (auto ready = CheckOutput("--output", options.output, {options.baseline}); !ready) {
    return FailWith(ready.error());
  }
  const std::string& findings = options.check.findings_folder;
  if (std::error_code error; std::filesystem::is_regular_file(findings, error)) {
    return FailWith("--findings=" + findings + ": is a file; expected a directory");
  }
  std::vector<RecordedTarget> baseline;
  if (!options.baseline.empty()) {
    auto read = ReadResultFile(options.baseline);
    if (!read) return FailWith("--baseline: " + read.error());
    baseline = std::move(*read);
  }
  TakeInterrupt();
  Progress progress(stderr);
  const auto outcome = RunCheck(options.check, progress);
  if (!outcome) {
    const int status = FailWith(outcome.error());
    return Interrupted() ? kInterruptedStatus : status;
  }
  const std::string text = Format(options, *outcome, progress);
  if (auto written = WriteOutput(options.output, text); !written) {
    // The disk may be full by now. Print the results on standard output, so that they are not lost.
    if (!options.output.empty()) static_cast<void>(WriteOutput({}, text));
    const int status = FailWith(written.error());
    return options.baseline.empty() && outcome->status() == kFinding ? kFinding : status;
  }
  if (!EndsWithResult(options) && !outcome->reports.empty()) Inform(ResultLine(*outcome));
  if (!outcome->trouble.empty()) {
    static_cast<void>(FailWith(outcome->trouble));
    if (options.baseline.empty() || outcome->status() != kFinding) return outcome->status();
  } else if (!options.update_expectations.empty()) {
    if (auto written = WriteExpectations(options, *outcome); !written) {
      return FailWith(written.error());
    }
  }
  if (options.baseline.empty()) return outcome->status();
  return StatusOrFail(CompareWith(baseline, *outcome, EndsWithResult(options)));
}

}  // namespace

Command AddCheck(CommandLine& line, const std::string& findings_folder) {
  auto options = std::make_shared<CheckCommandOptions>();
  options->check.findings_folder = findings_folder;
  CommandLine& check = line.AddSubcommand(
      "check", "Check a client library against the promises of the manual pages");
  AddCheckOptions(check, options->check);
  check.AddChoice("--format", {"table", "json", "junit"}, options->format,
                  "Format of the results (default: table)");
  check.AddOption("--output", "PATH", options->output,
                  "Write the results to PATH (default: standard output)");
  check.AddOption("--findings", "DIR", options->check.findings_folder,
                  "Directory for the findings, with a subdirectory for each build and seed "
                  "(default: cmapsim-findings)");
  check.AddOption("--baseline", "OLD.json", options->baseline,
                  "Report what changed since these results (--format=json); only new failures then "
                  "give status 1");
  check.AddOption(
      "--update-expectations", "FILE", options->update_expectations,
      "Write new expectations to FILE: those that were used, with what this run showed");
  check.AddFlag("--bisect", options->bisect,
                "Exit with 125 instead of 2, so that `git bisect run` skips the commit");
  check.AddFlag("-v", options->verbose,
                "Show every clause, the reason for each one that does not pass, and what evidence "
                "is missing");
  check.SetFooter(
      "Examples:\n"
      "  cmapsim check --service=sim --cases=300\n"
      "  cmapsim check --library=BUILD/lib/libcmap.so.4\n"
      "  cmapsim check --clause='cmap_dispatch.*' --transport=shm --format=json "
      "--output=result.json");
  return {&check, [options] {
            const int status = Run(*options);
            // `git bisect run` skips a commit that cannot be judged.
            return options->bisect && status == kTrouble ? kSkipCommit : status;
          }};
}

}  // namespace tools
}  // namespace cmapsim
