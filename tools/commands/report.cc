// cmapsim report: results of checks as one page to look at, a checklist, or traces for Perfetto.

#include <memory>
#include <string>
#include <vector>

#include "conformance/fixed/read_file.h"
#include "conformance/report/page/page.h"
#include "conformance/report/results/checklist.h"
#include "conformance/report/results/chrome_trace.h"
#include "conformance/report/results/report_data.h"
#include "tools/commands/cluster/cluster_page.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct ReportOptions {
  std::vector<std::string> results;
  std::string format = "html";
  std::string output;
};

std::string Format(const std::vector<ResultFile>& files, const std::string& format) {
  if (format == "markdown") return FormatChecklist(files);
  if (format == "perfetto") return FormatChromeTrace(files);
  return FormatPage(ReportData(files));
}

int Run(const ReportOptions& options) {
  if (auto ready = CheckOutput("--output", options.output, options.results); !ready) {
    return FailWith(ready.error());
  }
  if (options.format == "html" && options.output.empty() && OutputWidth() > 0) {
    return FailWith("the page is for a browser: write it to a file, with --output=report.html");
  }
  if (const auto page = PageOfClusters(options.results)) {
    if (options.format != "html")
      return FailWith("clusters have only a page; expected --format=html");
    const auto written =
        page->and_then([&](auto& text) { return WriteOutput(options.output, text); });
    return written ? kConforms : FailWith(written.error());
  }
  std::vector<ResultFile> files;
  for (const std::string& path : options.results) {
    const auto text = ReadFile(path);
    if (!text) return FailWith("results " + path + ": " + text.error());
    auto file = ReadAnyResults(*text, path);
    if (!file) return FailWith(file.error());
    files.push_back(std::move(*file));
  }
  if (auto fits = CheckReportable(files); !fits) return FailWith(fits.error());
  const std::string text = Format(files, options.format);
  if (text.empty()) {
    return FailWith(
        "the results have no trace of what fails or departs; `cmapsim check --service=sim` "
        "records them");
  }
  if (auto written = WriteOutput(options.output, text); !written) {
    return FailWith(written.error());
  }
  return kConforms;
}

}  // namespace

Command AddReport(CommandLine& line) {
  auto options = std::make_shared<ReportOptions>();
  CommandLine& report =
      line.AddSubcommand("report", "Show results of checks, sweeps and fuzzing as one page");
  report.AddOption("results", "RESULT.json...", options->results, "Files of results").Required();
  report.AddChoice("--format", {"html", "markdown", "perfetto"}, options->format,
                   "Format of the report (default: html)");
  report.AddOption("--output", "PATH", options->output,
                   "Write the report to PATH (default: standard output)");
  report.SetFooter(
      "The results are written by `cmapsim check --format=json --output=PATH`,\n"
      "and by `cmapsim sweep` and `cmapsim fuzz` of a program with --json=PATH.\n"
      "The page is one file that needs no network. markdown is a checklist. perfetto\n"
      "has the traces of what fails or departs, for ui.perfetto.dev.\n"
      "The exit status is 0 whatever the results say.\n"
      "Example:\n"
      "  cmapsim report release.json build.json --output=report.html");
  return {&report, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
