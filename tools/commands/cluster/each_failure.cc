#include "tools/commands/cluster/each_failure.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <string>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/pacemaker/stand_ins.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/finding_files.h"
#include "conformance/cluster/table/run/table_run.h"
#include "conformance/cluster/table/table_text.h"
#include "conformance/compare/result_file.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/replay_command.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/sha256.h"
#include "sim/core/shell.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/identity.h"
#include "tools/commands/core/target/library.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Explains each finding once, with the detail of the first row that shows it.
std::string ExplanationsOf(const ClusterTally& tally, const std::string& version) {
  std::string text;
  for (const ClusterFinding& finding : tally.findings) {
    text += fmt::format("\n{} ({}): {}\n", finding.id, Count(finding.runs, "row"), finding.detail);
    if (const KnownDefect* const known = FindKnownDefect(CorosyncDefects(), finding.id, version))
      text += "  a known corosync defect (docs/corosync/findings.md): " + known->reason + "\n";
  }
  return text;
}

std::string DetailsOf(const SavedRun& run, const Builds& builds) {
  const ClusterTrace& trace = run.trace;
  std::string text = "\n" + run.failure + "\n";
  for (const ClusterEvent& event : trace.events) {
    const std::string node = event.node == kNoNode ? "" : trace.NameOf(event.node) + " ";
    if (!RemarkIn(event).empty()) text += "  " + node + RemarkIn(event) + "\n";
    if (event.kind == EventKind::kReport) text += "  > " + event.As<ev::Report>().line + "\n";
    if (event.kind != EventKind::kFinding) continue;
    const auto& finding = event.As<ev::Finding>();
    text += "  " + finding.id + ": " + node + finding.text + "\n";
  }
  if (run.path.empty()) return text;
  text += "  replay: " + run.replay + "\n";
  const ClusterEvent* const first = trace.First(EventKind::kFinding);
  if (first == nullptr) return text;
  const std::string debug = DebugCommandOf(trace, *first, builds.words, run.path + ".yaml");
  return text + "  timeline: " + AbsoluteWord(run.path + ".html") + "\n" +
         (debug.empty() ? "" : "  debug: " + debug + "\n");
}

std::string NoteOnAssumedTimes(const ClusterPlan& plan) {
  return fmt::format(
      "the resource and fence agents are simulated; the times shown assume {} for each start, stop "
      "and promotion, {} for power fencing, and {}",
      FormatTenths(kStandInTime), FormatTenths(kPowerSwitchTime),
      plan.boot == kNeverBoots ? "that nodes do not reboot"
                               : FormatTenths(plan.boot) + " for a boot");
}

std::string NoteOnProxmox(const ClusterPlan& plan) {
  std::error_code error;
  const std::string path = std::filesystem::path(plan.configuration)
                               .lexically_proximate(std::filesystem::current_path(error));
  return fmt::format(
      "this looks like a Proxmox VE cluster, so cmapsim gives each node a watchdog, assuming that "
      "you use HA; if you do not use HA, run:\n  printf %s {} | {} cluster --each-failure -",
      ShellWord("{cmapsim: 1, talk: none, configuration: " +
                FormatScalar(path.starts_with("..") ? plan.configuration : path) + "}"),
      OwnCommand());
}

// Adds sbd's files and the packages' versions, because whoever signs off the table needs the
// version of each program, and each of the user's files.
Identity IdentityOfTable(const SearchOptions& options, const Builds& builds,
                         const ClusterPlanFile& file) {
  Identity identity = IdentityOfClusters(options, builds, file.plan);
  if (!file.source.sbd_file.empty())
    identity.shard.inputs.push_back(HashedFile("sbd's settings", file.source.sbd_file));
  if (!file.source.sbd_dump.empty())
    identity.shard.inputs.push_back(HashedFile("the output of sbd dump", file.source.sbd_dump));
  std::vector<std::string> paths;
  for (const FileIdentity& one : identity.files) paths.push_back(one.path);
  const std::vector<std::string> versions = PackageVersions(paths);
  for (size_t i = 0; i < paths.size(); ++i) {
    if (identity.files[i].version.empty()) identity.files[i].version = versions[i];
  }
  return identity;
}

}  // namespace

bool IsTableBrief(const SearchOptions& options) {
  return isatty(STDOUT_FILENO) == 1 && !options.verbose;
}

ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                            const SearchOptions& options, const TableOptions& table_options,
                            bool has_unused) {
  const ClusterPlan& plan = file.plan;
  if (!plan.steps.empty()) PrintNotes({"the failure table ignores the plan's steps"});
  if (plan.until != 0) PrintNotes({"the failure table ignores the plan's `until`"});
  const auto files = FilesOfTable(plan, file.lacks_plan, builds);
  if (!files) return Error(files.error());
  if (table_options.margins && plan.cib.empty() && plan.sbd.empty() && files->plan.watchdog == 0)
    return Error("--margins: this cluster has no fencing; add a CIB, sbd or `watchdog`");
  const PlanDirectory own(
      options.findings + "/failures-" +
          Sha256Hex(FormatClusterPlan(files->guesses_watchdog ? files->plan : plan)).substr(0, 8),
      OwnerOfSearch(options));
  own.Claim();
  const std::string& directory = own.path();
  const std::string json = directory + "/table" + options.ShardSuffix() + ".json";
  std::remove(json.c_str());  // if this run fails, an old file must not pass for its result
  const std::string guess = files->guesses_watchdog ? NoteOnProxmox(plan) : "";
  // This note is not wrapped, so that the user can paste the command in it.
  if (!guess.empty()) fmt::print(stderr, "cmapsim: note: {}\n", guess);
  auto end = RunTable({options.clause, options.limits, options.runs, table_options.margins,
                       directory, file.source, table_options.strict},
                      *files, builds);
  if (!end) return Error(end.error());
  RecordedTarget& results = end->results;
  FailureTable& table = results.clusters.table;
  const auto print = [&](const std::string& text) {
    const auto written = options.prints_text() ? WriteOutput({}, text) : ErrorOr<void>();
    if (!written) results.problem = written.error();
  };
  if (end->problem) {
    std::fputs(end->problem->details.c_str(), stderr);
    print(FormatRemediesAndWorstProblem(table, &Fitted));
    return Error("not judged: " + end->problem->line);
  }
  PrintNotes(NotesOnUnmatched(options.clause, plan, end->ids));
  if (table_options.strict && has_unused && results.problem.empty())
    results.problem = kNotesAreStrict;
  table.is_strict = table_options.strict;
  table.lacks_cib = plan.cib.empty();
  table.notes = NotesOnReplacing(plan);
  table.notes.insert(table.notes.end(), file.notes.begin(), file.notes.end());
  if (!guess.empty()) table.notes.push_back(guess);
  const size_t width = OutputWidth();
  const bool is_brief = IsTableBrief(options);
  print(is_brief ? Fitted(FormatBriefTable(table.rows))
                 : FormatFailureTable(table.rows, width == 0 ? 120 : width));
  for (const SavedRun& run : end->saved) {
    if (options.verbose) print(Fitted(DetailsOf(run, builds)));
  }
  print(Fitted(ExplanationsOf(results.clusters, builds.version())) + "\n");
  Inform("cmapsim: " + FormatRepeats(table));
  if (!plan.cib.empty()) Inform("cmapsim: " + table.notes.emplace_back(NoteOnAssumedTimes(plan)));
  // A table takes minutes, so save its results as JSON even if no option asks for that.
  SearchOptions recorded = options;
  recorded.json = json;
  results.identity = IdentityOfTable(recorded, builds, file);
  if (WriteFindingFile(recorded.json, FormatJson({Concluded(results)}))) {
    if (options.verbose)
      Inform("cmapsim: the plan and trace of each row are in " + AbsoluteWord(directory));
    fmt::print(stderr,
               "cmapsim: to create an HTML report, run:\n  {} report --output=table.html {}\n",
               OwnCommand(), ShellWord(recorded.json));
  }
  // Print the advice and the verdict last, so that they stay on the screen.
  if (!table.spares.empty() || !table.margins.empty()) print("\n");
  for (const std::string& line : table.spares) print(Fitted(line + "\n"));
  for (const Margin& margin : table.margins) print(Fitted(FormatMargin(margin) + "\n"));
  print(FormatRemediesAndWorstProblem(table, &Fitted) + "\n");
  auto status = ReportClusters(options, results, "");
  for (const std::string& line : FormatSelectedClauses(results)) Inform("cmapsim: " + line);
  Inform("cmapsim: " + OutcomeOfClusters(results).line);
  return status;
}

}  // namespace tools
}  // namespace cmapsim
