// cmapsim report: results of checks as one page to look at, a checklist, or traces for Perfetto.

#include <algorithm>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "conformance/cluster/judge/results/clause_results.h"
#include "conformance/compare/checklist.h"
#include "conformance/compare/chrome_trace.h"
#include "conformance/compare/page_of_files.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/files/read_file.h"
#include "tools/commands/cluster/cluster_page.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/output.h"
#include "tools/commands/search/merged_results.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct ReportOptions {
  std::vector<std::string> results;
  std::string format = "html";
  std::string output;
  std::string findings;
  bool strict = false;
};

ErrorOr<std::string> FormatResultsAs(const std::vector<ResultFile>& files, const ResultFile& all,
                                     const std::vector<RunOnPage>& traces,
                                     const std::string& format) {
  const bool has_cluster_results =
      all.searches.empty() && std::ranges::all_of(all.targets, IsClusterRecord);
  if (!traces.empty() && (!has_cluster_results || format != "html")) {
    return Error(
        traces.front().title +
        ": a cluster trace needs --format=html, and can be combined only with cluster results");
  }
  if (format == "html" && has_cluster_results && !(all.targets.empty() && traces.empty()))
    return PageOfClusters(files, traces);
  if (auto fits = CheckReportable(files); !fits) return Error(fits.error());
  if (format == "json") return FormatJson(all.targets, all.searches);
  if (format == "junit") return FormatJunit(all);
  if (has_cluster_results)
    return Error("cluster results do not support this format; use --format=html, json or junit");
  if (format == "markdown") return FormatChecklist(files);
  if (format == "html") return PageOfFiles(files);
  if (std::string text = FormatChromeTrace(files); !text.empty()) return text;
  return Error(
      "the results contain no trace of a failure or known departure; `cmapsim check --service=sim` "
      "records such traces");
}

// The exit status of all searches together, but 2 if one of them is not complete.
int CombinedExitStatus(const ResultFile& all, const std::vector<RunOnPage>& traces) {
  bool is_complete = true;
  std::set<int> statuses;
  const auto add = [&](const auto& result) {
    is_complete = is_complete && result.problem.empty();
    statuses.insert(result.outcome.status);
  };
  std::ranges::for_each(all.targets, add);
  std::ranges::for_each(all.searches, add);
  for (const RunOnPage& run : traces) {
    const Verdict verdict = VerdictOfRun(ResultsOfClauses(run.trace, "*"));
    if (verdict != Verdict::kPass) statuses.insert(verdict == Verdict::kFail ? kFinding : kProblem);
  }
  statuses.erase(kConforms);
  if (is_complete && statuses.contains(kFinding)) return kFinding;
  return is_complete && statuses.empty() ? kConforms : kProblem;
}

ErrorOr<int> Run(const CommandLine& line, const ReportOptions& options) {
  if (auto ready = CheckOutput("--output", options.output, options.results); !ready) {
    return Error(ready.error());
  }
  if (options.format == "html" && options.output.empty() && OutputWidth() > 0) {
    return Error("refusing to write HTML to a terminal; use --output=report.html");
  }
  std::vector<ResultFile> given;
  std::vector<RunOnPage> traces;
  for (const std::string& path : options.results) {
    const auto text = ReadFile(path);
    if (!text) return Error("results " + path + ": " + text.error());
    if (auto trace = ParseClusterTrace(*text)) {
      traces.push_back({std::filesystem::path(path).filename(), {}, std::move(*trace)});
      continue;
    }
    if (path.ends_with(".trace")) {
      return Error(path +
                   ": not a valid cluster trace; expected a file written by `cluster --trace`");
    }
    auto file = ReadResults(*text, path);
    if (!file) return Error(file.error());
    given.push_back(std::move(*file));
  }
  if (auto kept = line.CheckRules({{kResultsOfShards, HasShards(given)}}); !kept)
    return Error(kept.error());
  Relocation relocation(options.findings);
  const std::vector<ResultFile> files = MergeShards(given, &relocation);
  relocation.WritePlans();
  const ResultFile all = JoinResultFiles(files);
  const auto written =
      FormatResultsAs(files, all, traces, options.format).and_then([&](const auto& text) {
        return WriteOutput(options.output, text);
      });
  if (!written) return Error(written.error());
  if (options.strict || HasShards(given)) {
    for (const RecordedTarget& one : all.targets) Inform(one.target.name + ": " + one.outcome.line);
    for (const RecordedSearch& one : all.searches)
      Inform(one.program.front() + ": " + one.outcome.line);
  }
  return options.strict ? CombinedExitStatus(all, traces) : kConforms;
}

}  // namespace

Command AddReport(CommandLine& line, const std::string& findings_directory) {
  auto options = std::make_shared<ReportOptions>();
  options->findings = findings_directory;
  CommandLine& report =
      line.AddSubcommand("report", "Convert result files to an HTML report or another format");
  report
      .AddOption("results", takes::kResults, options->results, "Result files, written with --json")
      .Required();
  report.SetFailure(FailWith);  // a missing file is not a usage error
  report.AddChoice("--format", {"html", "markdown", "perfetto", "json", "junit"}, options->format,
                   "Format of the report (default: html)");
  report.AddOption("--output", takes::kPath, options->output,
                   "Write the report to PATH (default: standard output)");
  report.AddOption(
      "--findings", takes::kDirectory, options->findings,
      "Directory into which the plans of merged shards are extracted (default: cmapsim-findings)");
  report.AddFlag(
      "--strict", options->strict,
      "Exit with the status of the merged search, or with 2 if that search is not complete");
  DeclareReportRules(report);
  report.SetFooter(
      "Shards of the same search are merged, and may be given in any order.\n"
      "The HTML report is a single self-contained file. The markdown format is a checklist, and\n"
      "json is the merged result, which can be used as a --baseline. The perfetto format contains\n"
      "the traces of failures and known departures, for ui.perfetto.dev.\n\n"
      "Exit status:\n"
      "  0  the report was written; with --strict, there is also no finding\n"
      "  1  with --strict: the results contain a finding\n"
      "  2  the report could not be written; with --strict, also an incomplete search\n\n"
      "Examples:\n"
      "  cmapsim report release.json build.json --output=report.html");
  return {&report, [&report, options] { return StatusOrFail(Run(report, *options)); }};
}

}  // namespace tools
}  // namespace cmapsim
