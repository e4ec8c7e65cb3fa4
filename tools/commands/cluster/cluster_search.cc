#include "tools/commands/cluster/cluster_search.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/runner/expected_defects.h"
#include "conformance/cluster/runner/repeats.h"
#include "conformance/cluster/shown/results.h"
#include "conformance/report/junit.h"
#include "conformance/report/results/compare.h"
#include "conformance/report/results/compare_ids.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/text.h"
#include "sim/corosync/build.h"
#include "sim/plan/yaml/duration_problem.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"
#include "tools/commands/version.h"
#include "tools/commands/writable_option.h"

namespace cmapsim {
inline namespace tools {
namespace {

ErrorOr<ClusterSearchSettings> SettingsOf(const ClusterSearchOptions& options) {
  ClusterSearchSettings settings = {.clause = options.verdict.clause,
                                    .stops_at_finding = !options.verdict.bisect.empty(),
                                    .jobs = options.jobs,
                                    .shrink_runs = options.shrink_runs,
                                    .folder = options.folder};
  if (!options.shard.empty()) {
    std::string_view text = options.shard;
    settings.shard = ParseNumber<int64_t>(TakeTo(text, "/")).value_or(0) - 1;
    settings.shards = ParseNumber<int64_t>(text).value_or(0);
    if (settings.shard < 0 || settings.shard >= settings.shards) {
      return Error("--shard=" + options.shard +
                   ": is not a shard; expected INDEX/COUNT, such as 2/4");
    }
  }
  if (!options.duration.empty()) {
    settings.duration_ns = ParseDuration(options.duration);
    if (!settings.duration_ns)
      return Error("--for=" + options.duration + ": " + DurationProblem(options.duration));
  }
  if (std::error_code error; std::filesystem::is_regular_file(options.folder, error)) {
    return Error(options.folder + ": is a file; expected a directory for the findings");
  }
  return settings;
}

ClusterResults Described(const ClusterSearchOptions& options, const Builds& builds,
                         const ClusterSearch& search, const ClusterSearchEnd& end,
                         const ExpectedDefects& expected) {
  ClusterResults results = end.results;
  for (ClusterCause& cause : results.causes) expected.Mark(cause);
  results.daemon = builds.first.daemon;
  results.version = expected.version();
  results.sha256 = builds.sha256;
  results.cmapsim = kVersion;
  results.seed = search.seed;
  results.command = OwnCommand() + " " + search.words + builds.words;
  if (!search.runs_option.empty()) {
    results.command += " " + search.runs_option + "=" + std::to_string(end.begun);
  }
  if (!options.shard.empty()) results.command += " --shard=" + options.shard;
  const std::string& glob = options.verdict.clause;
  if (glob != "*") results.command += " --clause=" + ShellWord(glob);
  return results;
}

int StatusOf(const ClusterResults& results) {
  if (Interrupted()) return kInterruptedStatus;
  return results.findings() > 0 ? kFinding : results.trouble.empty() ? kConforms : kTrouble;
}

ErrorOr<int> Tell(const ClusterSearchOptions& options, const ClusterResults& results,
                  const std::vector<RecordedTarget>& baseline) {
  const std::string json = FormatClusterJson(results);
  const std::string text =
      options.format == "json"
          ? json
          : WrapLines(FormatClusterResults(results), options.output.empty() ? OutputWidth() : 0);
  if (auto written = WriteOutput(options.output, text); !written) return Error(written.error());
  if (auto written = WriteJunit(options.verdict, results); !written) return Error(written.error());
  if (options.baseline.empty() || Interrupted()) return results.status;
  const auto now = ReadResults(json, "this check");
  if (!now) return Error(now.error());
  const Comparison comparison = Compare(baseline, *now);
  std::fputs(Fitted("\ncompared with the baseline\n" + FormatComparison(comparison)).c_str(),
             stderr);
  if (comparison.Count(Change::Kind::kNewlyFailing) > 0) return kFinding;
  return comparison.trouble.empty() ? kConforms : kTrouble;
}

}  // namespace

void AddBuildOptions(CommandLine& line, BuildOptions& options) {
  line.AddOption("--corosync", "BUILD", options.corosync,
                 "A build of corosync: a program or a directory (default: the machine's)");
  line.AddOption("--other", "BUILD", options.other,
                 "A second build, for nodes with `build: other`");
  AddWritableOption(line);
}

void AddVerdictOptions(CommandLine& line, VerdictOptions& options) {
  line.AddOption("--clause", "GLOB", options.clause,
                 "Only findings whose id matches count (default: *)");
  line.AddFlag("--bisect", "mended", options.bisect, "broken",
               "For `git bisect run`: stop at the first finding, and exit with 125 instead of 2; "
               "--bisect=mended swaps 0 and 1, to find a fix");
  line.AddOption("--junit", "FILE", options.junit,
                 "Also write each clause's result there, as JUnit XML");
}

ErrorOr<void> CheckVerdictOptions(const VerdictOptions& options,
                                  const std::vector<std::string>& inputs) {
  if (!options.bisect.empty() && options.bisect != "broken" && options.bisect != "mended") {
    return Error("--bisect=" + options.bisect + ": expected --bisect, or --bisect=mended");
  }
  if (auto known = CheckClauseGlob(options.clause); !known) {
    return Error("--clause=" + options.clause + ": " + known.error());
  }
  return CheckOutput("--junit", options.junit, inputs);
}

ErrorOr<void> WriteJunit(const VerdictOptions& options, const ClusterResults& results) {
  if (options.junit.empty()) return {};
  JunitSuite suite("cluster", "cluster");
  for (const ClusterClause& clause : ClausesMatching(results.glob)) {
    const ClauseRuns runs = results.RunsOf(clause.id);
    std::string elements =
        runs.judged > 0 ? "" : JunitElement("skipped", {{"message", "not judged: " + runs.why}});
    for (const ClusterCause& cause : results.causes) {
      if (ClauseOfId(cause.id) != clause.id || !cause.counts()) continue;
      elements += JunitElement("failure",
                               {{"message", cause.id + ": " + cause.detail}, {"type", "finding"}},
                               "# replay: " + cause.replay + "\n" + cause.plan);
    }
    suite.AddCase(SelectedId(clause.id, results.glob), elements);
  }
  const std::string error =
      JunitElement("error", {{"message", results.trouble}, {"type", "not complete"}});
  suite.AddCase("complete", results.trouble.empty() ? "" : error);
  return WriteOutput(options.junit, JunitDocument(suite.Text()));
}

int StatusFor(const VerdictOptions& options, const ErrorOr<int>& status) {
  const int plain = status ? *status : FailWith(status.error());
  if (options.bisect.empty() || plain == kInterruptedStatus) return plain;
  if (plain == kTrouble) return kSkipCommit;
  return (plain == kFinding) == (options.bisect == "mended") ? kConforms : kFinding;
}

void AddClusterSearchOptions(CommandLine& line, ClusterSearchOptions& options) {
  AddBuildOptions(line, options.builds);
  AddVerdictOptions(line, options.verdict);
  line.AddOption("--jobs", "N", options.jobs, "Runs at a time (default: 2)").InRange(1, 256);
  line.AddOption("--for", "DURATION", options.duration,
                 "How long to search, in real time, before shrinking");
  line.AddOption("--shard", "N/M", options.shard, "Only this shard of the runs, such as 2/4");
  line.AddOption("--shrink-runs", "N", options.shrink_runs,
                 "Runs to shrink each finding (default: 40)")
      .InRange(0, 100'000);
  line.AddChoice("--format", {"text", "json"}, options.format,
                 "Format of the results (default: text)");
}

ErrorOr<int> SearchClusters(const ClusterSearchOptions& options, const Builds& builds,
                            const ClusterSearch& search) {
  auto settings = SettingsOf(options);
  if (!settings) return Error(settings.error());
  const auto baseline =
      options.baseline.empty() ? std::vector<RecordedTarget>() : ReadResultFile(options.baseline);
  if (!baseline) return Error("--baseline: " + baseline.error());
  if (auto ready = CheckOutput("--output", options.output, {options.baseline}); !ready)
    return Error(ready.error());
  const auto of_clusters = std::ranges::find_if(*baseline, &IsOfClusters);
  const RecordedTarget* const old = of_clusters == baseline->end() ? nullptr : &*of_clusters;
  const ExpectedDefects expected(search, VersionOf(builds),
                                 settings->stops_at_finding ? options.verdict.clause : "");
  settings->is_new = [&](const ClusterCause& cause) {
    return expected.Counts(cause) && (old == nullptr || FindCauseOfId(*old, cause.id) == nullptr);
  };
  settings->is_sure = [&](const ClusterCause& cause) { return expected.IsSure(cause); };
  TakeInterrupt();
  const auto end = RunClusterSearch(*settings, builds, search);
  if (!end) return Error(end.error());
  ClusterResults results = Described(options, builds, search, *end, expected);
  if (search.expects_known && !Interrupted()) {
    if (auto done = RepeatFindings(results, builds, old, options.jobs); !done) {
      return Error(done.error());
    }
    for (ClusterCause& cause : results.causes) expected.MarkChance(cause);
  }
  results.status = StatusOf(results);
  const auto status = Tell(options, results, *baseline);
  // The finding at which the search has stopped does not count, and the rest has not run.
  const bool has_stopped = settings->stops_at_finding && end->begun < search.runs &&
                           std::ranges::any_of(results.causes, settings->is_new);
  return has_stopped && status == kConforms ? kTrouble : status;
}

std::string VersionOf(const Builds& builds) {
  return CorosyncVersion(builds.first.daemon, builds.first.libraries).value_or("");
}

std::string Fitted(const std::string& text) {
  std::string fitted = WrapLines(text, OutputWidth() == 0 ? 80 : OutputWidth());
  if (!text.ends_with('\n') && !fitted.empty()) fitted.pop_back();
  return fitted;
}

}  // namespace tools
}  // namespace cmapsim
