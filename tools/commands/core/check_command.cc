#include "tools/commands/core/check_command.h"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>

#include "conformance/report/progress.h"
#include "conformance/report/record/update_expectations.h"
#include "conformance/report/summary.h"
#include "conformance/report/terminal/paths.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/expectations.h"
#include "sim/core/files/read_file.h"
#include "sim/host/process/imports.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/expectations_file.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct CheckCommandOptions {
  CheckOptions check;
  std::string update_expectations;
};

// Each build of corosync's libcmap calls libqb.
bool IsReimplementation(const std::string& library) {
  const auto symbols = ReadDynamicSymbols(library);
  return symbols && std::ranges::none_of(symbols->imports, [](const std::string& name) {
           return name.starts_with("qb_");
         });
}

// Writes new expectations from this run, and prints each change.
ErrorOr<void> WriteExpectations(const CheckCommandOptions& options, const CheckOutcome& outcome) {
  const std::string& input = options.check.expectations;
  // A reimplementation starts with only those of corosync's departures that it has shown too.
  const auto text = !input.empty() ? ReadTextFile(input)
                    : IsReimplementation(options.check.target.library)
                        ? ShownDeparturesOfCorosync(outcome.reports)
                        : std::string(CorosyncExpectationsText());
  if (!text) return Error("--expectations=" + input + ": " + text.error());
  const std::string& path = options.update_expectations;
  const auto update = UpdateExpectations(*text, outcome.reports, outcome.identity.command);
  if (!update) return Error("--update-expectations=" + path + ": " + update.error());
  for (const std::string& change : update->changes) Inform(change);
  WarnOfExcusedCrashes(update->expectations, path);
  if (std::ranges::any_of(outcome.reports, &TargetReport::cases_left_out)) {
    Inform(
        "cmapsim: note: some cases were skipped after others crashed or hung, so the next check "
        "that uses " +
        path + " may find more failures; if so, run --update-expectations again");
  }
  Inform("expectations: " + path + ", " + Count(update->changes.size(), "change"));
  return WriteOutput(path, update->text);
}

ErrorOr<int> Run(CheckCommandOptions& options, const CheckExtensions& extensions) {
  const SearchOptions& search = options.check.search;
  if (auto ready = CheckOutput("--update-expectations", options.update_expectations,
                               {options.check.expectations, search.output, search.old_results});
      !ready) {
    return Error(ready.error());
  }
  const auto compare =
      search.old_results.empty() ? CompareCheck() : extensions.comparison_with_old_results(search);
  if (!compare) return Error(compare.error());
  options.check.is_brief = HasSummary(search.clause) && !search.verbose;
  InstallInterruptHandlers();
  Progress progress(stderr);
  const auto outcome = RunCheck(options.check, progress);
  if (!outcome) return Error(outcome.error());
  if (!search.prints_text()) {
    for (const std::string& line : outcome->skipped) progress.Say(line);
  }
  const bool is_on_screen = search.prints_text() && search.output.empty();
  const auto told = WriteSearchReport(
      search, ReportOfCheck(*outcome, {.colour = is_on_screen && OutputHasColours(),
                                       .width = is_on_screen ? OutputWidth() : 0,
                                       .verbose = search.verbose,
                                       .directory = is_on_screen ? WorkingDirectory() : ""}));
  if (!told) {
    const int status = FailWith(told.error());
    return search.old_results.empty() && outcome->status() == kFinding ? kFinding : status;
  }
  if (!outcome->problem.empty()) {
    static_cast<void>(FailWith("the check is not complete: " + outcome->problem));
    if (search.old_results.empty() || outcome->status() != kFinding) return outcome->status();
  } else if (!options.update_expectations.empty()) {
    if (auto written = WriteExpectations(options, *outcome); !written)
      return Error(written.error());
  }
  if (search.old_results.empty()) return outcome->status();
  return (*compare)(*outcome, is_on_screen);
}

}  // namespace

Command AddCheck(CommandLine& line, const std::string& findings_directory,
                 const CheckExtensions& extensions) {
  auto options = std::make_shared<CheckCommandOptions>();
  options->check.search.findings = findings_directory;
  CommandLine& check =
      line.AddSubcommand("check", "Check libcmap and corosync against their manual pages");
  check.SetForms(
      {.usual = kCheckLibrary,
       .with_cluster = kCheckClusters,
       .of_clusters = "Check a build of corosync by running shipped and generated cluster plans"});
  AddCheckOptions(check, options->check);
  extensions.add_cluster_rules(check);
  check.OnlyFor(kCheckLibrary);
  check
      .AddOption("--update-expectations", takes::kFile, options->update_expectations,
                 "Update the expectations with the results of this check, and write them to FILE")
      .OmitFromRerunCommand();
  check.Excludes({"--fail-fast"}, {"--update-expectations", "--baseline"},
                 "they need the results of a complete check");
  check.OnlyFor(kCheckLibrary | kCheckClusters);
  check
      .AddFlag("-v", options->check.search.verbose,
               "List every clause, with reasons for failures and missing evidence; with --cluster, "
               "show the details of known defects")
      .OmitFromRerunCommand();
  check.SetFooter(
      "Runs generated test cases and checks each call against the requirements (clauses) of the\n"
      "manual pages.\n\n"
      "Exit status:\n"
      "  0  the tested software conforms; known departures from the manual pages are allowed\n"
      "  1  a clause fails, or an expected departure did not occur\n"
      "  2  a usage error, or the check is incomplete or inconclusive\n\n"
      "Examples:\n"
      "  cmapsim check --service=sim --cases=300\n"
      "  cmapsim check --library=BUILD/lib/libcmap.so.4\n"
      "  cmapsim check --clause='cmap_dispatch.*' --transport=shm --format=json "
      "--output=result.json");
  return {&check, [options, extensions] {
            SearchOptions& search = options->check.search;
            return StatusOfSearch(
                search, search.line->form() == kCheckClusters
                            ? extensions.check_clusters(search, options->check.target.corosync)
                            : Run(*options, extensions));
          }};
}

}  // namespace tools
}  // namespace cmapsim
