#include "tools/commands/cluster/cluster_search.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <vector>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/report/compare_ids.h"
#include "conformance/cluster/run/build_tools.h"
#include "conformance/cluster/run/pacemaker_setup.h"
#include "conformance/cluster/run/regressions/expected_defects.h"
#include "conformance/cluster/run/regressions/repeats.h"
#include "conformance/compare/compare.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/releases/known_releases.h"
#include "sim/core/lists.h"
#include "sim/core/sha256.h"
#include "sim/world/corosync/build.h"
#include "tools/commands/cluster/plan_file.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/identity.h"
#include "tools/commands/search/merged_results.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The files in the plan's commands. A node has other files than this machine in /etc, /proc and
// /run, so only programs and those of the working directory count.
std::vector<std::string> ProgramsNamedBy(const ClusterPlan& plan) {
  std::vector<std::string> commands;
  for (const PlannedOracle& oracle : plan.oracles) AddIfNew(oracle.command, commands);
  for (const ClusterStep& step : plan.steps) AddIfNew(step.command, commands);
  for (int i = 0; i < plan.size(); ++i) {
    for (const std::string& command : plan.ProgramsOf(i)) AddIfNew(command, commands);
  }
  std::error_code error;
  const std::string here = std::filesystem::current_path(error) / "";
  std::vector<std::string> paths;
  for (const std::string& command : commands) {
    for (const FileIdentity& file : FilesOfCommand(command)) {
      if (file.path.starts_with(here) || access(file.path.c_str(), X_OK) == 0)
        AddIfNew(file.path, paths);
    }
  }
  return paths;
}

// The file itself, if the path is that of a report's directory.
std::string ResolveFileInReport(const std::string& path, ClusterFileKind kind) {
  std::error_code error;
  if (!std::filesystem::is_directory(path, error)) return path;
  return path + "/" + ReadPacked(path).value_or(ClusterFiles())[kind].member;
}

std::vector<FileIdentity> InputsOf(const ClusterPlan& plan) {
  std::vector<FileIdentity> inputs;
  const auto add = [&](const std::string& role, const std::string& path) {
    if (!path.empty()) inputs.push_back(HashedFile(role, path));
  };
  add("configuration", ResolveFileInReport(plan.configuration, ClusterFileKind::kConfiguration));
  add("cib", ResolveFileInReport(plan.cib, ClusterFileKind::kCib));
  for (const PlannedFile& file : plan.files) add("file", file.from);
  for (const PlannedNode& node : plan.nodes) {
    for (const PlannedFile& file : node.files) add("file", file.from);
  }
  for (const std::string& path : ProgramsNamedBy(plan)) add("program", path);
  return inputs;
}

// A line for each library of the daemons, if an option has named a directory.
std::string LibrariesInUse(const BuildOptions& options, const Builds& builds) {
  if (options.libraries.empty() && options.other_libraries.empty()) return {};
  Identity identity = {};
  AddDaemon("corosync", builds.first.daemon, builds.first.libraries, identity);
  if (builds.has_other) AddDaemon("other", builds.other.daemon, builds.other.libraries, identity);
  std::string text;
  for (const FileIdentity& file : identity.files) {
    if (file.role.starts_with("lib"))
      text += fmt::format("{}: {}, sha256 {}\n", file.role, file.path, file.sha256);
  }
  return text;
}

ErrorOr<int> CompareWithOldResults(const std::vector<RecordedTarget>& old_results,
                                   const RecordedTarget& now, const ExpectedDefects& expected,
                                   bool verbose) {
  Comparison comparison = Compare(old_results, {now});
  // Hide known defects that appear or vanish by chance: they would push new findings off screen.
  std::erase_if(comparison.changes, [&](const Change& change) {
    return !verbose && change.kind == Change::Kind::kByChance && expected.IsKnown(change.clause);
  });
  std::fputs(Fitted("\ncompared with the baseline\n" + FormatComparison(comparison)).c_str(),
             stderr);
  return comparison.status();
}

}  // namespace

ErrorOr<void> CheckClusterOptions(const SearchOptions& options) {
  if (auto known = CheckClauseGlob(options.clause); !known)
    return Error("--clause=" + options.clause + ": " + known.error());
  return CheckSearchOptions(options);
}

Identity IdentityOfClusters(const SearchOptions& options, const Builds& builds,
                            const ClusterPlan& plan) {
  if (!options.wants_records() && options.old_results.empty()) return {};
  Identity identity = IdentityWithoutFiles();
  AddDaemon("corosync", builds.first.daemon, builds.first.libraries, identity);
  identity.files.front().version = builds.version();
  if (builds.has_other) AddDaemon("other", builds.other.daemon, builds.other.libraries, identity);
  for (const std::string& tool : builds.first.tools)
    identity.files.push_back(HashedFile(std::filesystem::path(tool).filename(), tool));
  for (const std::string& program : PacemakerPrograms(plan))
    AddDaemon(std::filesystem::path(program).filename(), program, "", identity);
  identity.shard.inputs = InputsOf(plan);
  FillSearchIdentity(options, identity);
  return identity;
}

ErrorOr<int> ReportClusters(const SearchOptions& options, const RecordedTarget& results,
                            const std::string& text) {
  RecordedTarget record = Concluded(results);
  if (Interrupted()) record.outcome.status = kInterruptedStatus;
  SearchReport report;
  if (!text.empty()) {
    report.last_line = record.outcome.line;
    report.text = text + report.last_line + "\n";
  }
  return WriteReportOfRecords(options, report, {"", {record}}).map([&] {
    return record.outcome.status;
  });
}

ErrorOr<int> SearchClusters(SearchOptions& options, const Builds& builds, const ClusterPlan& plan,
                            const ClusterSearch& search) {
  const auto old_results = ReadOldResults(options.old_results, options.limits.shard);
  if (!old_results) return Error(old_results.error());
  const auto of_clusters = std::ranges::find_if(*old_results, &IsClusterRecord);
  const RecordedTarget* const old = of_clusters == old_results->end() ? nullptr : &*of_clusters;
  ClusterSearchSettings settings = {
      .clause = options.clause,
      .stops_at_finding = !options.bisect.empty(),
      .limits = options.limits,
      .shrink_runs = options.shrink_runs,
      .directory = fmt::format("{}/cluster-{}-{}", options.findings, builds.sha256.substr(0, 8),
                               search.seed)};
  // Add the plan's hash to the directory, so that a search of another plan does not overwrite it.
  if (const std::string given = FormatClusterPlan(plan); given != FormatClusterPlan({}))
    settings.directory += "-" + Sha256Hex(given).substr(0, 8);
  const PlanDirectory directory(settings.directory, OwnerOfSearch(options));
  settings.directory = directory.path();
  if (search.is_open_ended && options.runs == 0 && options.limits.duration == 0)
    settings.limits.duration = 60 * kSecond;
  const ExpectedDefects expected(search, builds.version(),
                                 settings.stops_at_finding ? options.clause : "");
  settings.is_new = [&](const ClusterFinding& finding) {
    return expected.Counts(finding) &&
           (old == nullptr || FindingWithId(*old, finding.id) == nullptr);
  };
  settings.is_sure = [&](const ClusterFinding& finding) { return expected.IsSure(finding); };
  const bool has_reference = search.expects_known && options.bisect != "mended";
  const auto reference =
      has_reference ? ChooseReference(options.reference, builds, old) : std::nullopt;
  if (!reference) return Error(reference.error());
  Repeater repeater(search, expected, builds, *reference, options.limits.jobs);
  settings.compare = [&](ClusterFinding& finding) { repeater.Compare(finding); };
  if (*reference) settings.reference = (*reference)->builds;
  settings.names_old_findings = options.verbose;
  InstallInterruptHandlers();
  ClusterSearchResult end = RunClusterSearch(settings, builds, search);
  PrintNotes(NotesOnUnmatched(options.clause, plan, end.ids));
  RecordedTarget& results = end.results;
  for (ClusterFinding& finding : results.clusters.findings) expected.Mark(finding);
  if (search.expects_known && !Interrupted()) {
    repeater.Finish(results, old);
    repeater.AddCrashes(settings, results);
    if (Interrupted()) results.problem = kInterrupted;
  }
  results.identity = IdentityOfClusters(options, builds, plan);
  // The printed command must repeat the same runs, so it gets their number and no duration.
  const Shard& shard = options.limits.shard;
  const bool has_runs_left = shard.From(end.begun) < search.runs;
  if (search.is_open_ended && end.begun > 0 && has_runs_left) {
    options.runs = std::min(std::max(end.begun, shard.block * shard.total), search.runs);
    options.limits.duration = 0;
  }
  results.identity.command = RerunCommand(options);
  std::string text =
      fmt::format("corosync {}: {}\n{}{}{}{}{}\nagain: {}\n", expected.version(),
                  builds.first.daemon, NoteOnNewerVersion("corosync", expected.version()),
                  options.builds.corosync == kMachinesCorosync ? "" : LineOfTools(builds.first),
                  LibrariesInUse(options.builds, builds),
                  settings.reference ? LineOfReference(*settings.reference) : "",
                  FormatClusterFindings(results, options.verbose), results.identity.command);
  for (const std::string& line : FormatSelectedClauses(results)) text += line + "\n";
  auto status = ReportClusters(options, results, text);
  if (status && !options.old_results.empty() && !Interrupted())
    status = CompareWithOldResults(*old_results, Concluded(results), expected, options.verbose);
  // If the search has stopped at a finding that turns out not to count, it is incomplete, because
  // the remaining plans have not run.
  const bool has_stopped =
      settings.stops_at_finding && has_runs_left &&
      std::ranges::any_of(results.clusters.findings, [&](const ClusterFinding& one) {
        return settings.is_new(one) && !one.is_excused_by_reference();
      });
  return has_stopped && status == kConforms ? kProblem : status;
}

std::string LineOfReference(const Builds& reference) {
  return fmt::format("reference: corosync {}: {}\n", reference.version(), reference.first.daemon);
}

std::string Fitted(const std::string& text) {
  std::string fitted = WrapLines(text, OutputWidth() == 0 ? 80 : OutputWidth());
  if (!text.ends_with('\n') && !fitted.empty()) fitted.pop_back();
  return fitted;
}

}  // namespace tools
}  // namespace cmapsim
