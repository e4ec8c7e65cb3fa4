#include "tools/commands/cluster/cluster_search.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/shown/results.h"
#include "conformance/cluster/variations.h"
#include "conformance/report/progress.h"
#include "conformance/report/results/compare.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/daemon/daemon.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/text.h"
#include "sim/plan/yaml/duration_problem.h"
#include "tools/commands/cluster/in_processes.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"
#include "tools/commands/runfiles.h"
#include "tools/commands/version.h"

namespace cmapsim::inline tools {
namespace {

bool IsAboutEnd(const std::string& unjudged) {
  return unjudged.starts_with(kEndOfRun) || unjudged.starts_with(kRestOfRun);
}

class Searcher {
 public:
  Searcher(const ClusterSearchOptions& options, const Builds& builds, const ClusterSearch& search)
      : options_(options), builds_(builds), search_(search) {}

  ErrorOr<int> Run() {
    if (auto ready = Prepare(); !ready) return Error(ready.error());
    TakeInterrupt();
    if (auto done = RunAll(); !done) results_.trouble = done.error();
    if (missed_ > 0 && missed_ == results_.runs) results_.trouble = "in each run, " + last_missed_;
    if (auto done = ShrinkAll(); !done) results_.trouble = done.error();
    if (Interrupted()) results_.trouble = "interrupted";
    for (auto& [id, found] : found_) {
      if (auto written = Write(found); !written) return Error(written.error());
      results_.causes.push_back(found);
    }
    return Tell();
  }

 private:
  struct Found : ClusterCause {
    ClusterPlan smallest;  // of the runs that have shown it
  };

  // A trace, or why there is none.
  [[nodiscard]] std::string ResultOfRun(const ClusterPlan& plan) const {
    const auto run = RunCluster(plan, builds_, {search_.source});
    if (!run) return run.error() + "\n";
    if (run->trouble && Counting(options_.verdict, run->trace).empty()) {
      return run->trouble->line + "\n" + run->trouble->details;
    }
    return FormatClusterTrace(run->trace);
  }

  ErrorOr<void> Prepare() {
    if (!options_.shard.empty()) {
      std::string_view text = options_.shard;
      shard_ = ParseNumber<int64_t>(TakeTo(text, "/")).value_or(0) - 1;
      shards_ = ParseNumber<int64_t>(text).value_or(0);
      if (shard_ < 0 || shard_ >= shards_) {
        return Error("--shard=" + options_.shard + ": is no part of a whole; expected such as 2/4");
      }
    }
    if (!options_.duration.empty()) {
      const auto duration = ParseDuration(options_.duration);
      if (!duration)
        return Error("--for=" + options_.duration + ": " + DurationProblem(options_.duration));
      deadline_ = std::chrono::steady_clock::now() + std::chrono::nanoseconds(*duration);
    }
    if (!options_.baseline.empty()) {
      auto read = ReadResultFile(options_.baseline);
      if (!read) return Error("--baseline: " + read.error());
      baseline_ = std::move(*read);
    }
    if (std::error_code error; std::filesystem::is_regular_file(options_.folder, error)) {
      return Error(options_.folder + ": is a file; expected a folder for the findings");
    }
    return CheckOutput("--output", options_.output, {options_.baseline});
  }

  [[nodiscard]] ClusterPlan PlanOf(int64_t index) const {
    return search_.plan_of(index * shards_ + shard_);
  }

  ErrorOr<void> RunAll() {
    const int64_t count = (search_.runs - shard_ + shards_ - 1) / shards_;
    const bool endless = !options_.duration.empty() && !search_.runs_option.empty();
    progress_.Begin("clusters");
    auto done = InProcesses(
        count, options_.jobs, [&](int64_t i) { return ResultOfRun(PlanOf(i)); },
        [&](int64_t i, const std::string& result) {
          const bool goes_on = Take(i, result);
          last_ = i * shards_ + shard_;
          progress_.Update(i + 1, endless ? i + 1 : count);
          if (std::chrono::steady_clock::now() < deadline_) return goes_on;
          if (!endless && i + 1 < count) results_.trouble = "the time of --for is over";
          return false;
        });
    progress_.End();
    return done;
  }

  // Returns whether the search goes on.
  bool Take(int64_t index, const std::string& result) {
    const auto trace = ParseClusterTrace(result);
    if (!trace) {
      progress_.Say("run " + std::to_string(index + 1) + ": " +
                    result.substr(0, result.size() - 1));
      results_.trouble = std::to_string(++unjudged_) +
                         " more could not be judged: " + result.substr(0, result.find('\n'));
      // A build or a plan that never works.
      constexpr int64_t kEnough = 3;
      return results_.runs > 0 || unjudged_ < kEnough;
    }
    ++results_.runs;
    const std::vector<std::string> left_out = trace->unjudged();
    results_.partial += std::ranges::any_of(left_out, &IsAboutEnd) ? 1 : 0;
    if (MissesWhatWasAsked(options_.verdict, *trace)) {
      ++missed_;
      last_missed_ = left_out.back();
    }
    std::set<std::string_view> clauses;
    const std::vector<ClusterFinding> findings = Counting(options_.verdict, *trace);
    for (const ClusterFinding& finding : findings) {
      if (clauses.insert(ClauseOfId(finding.id)).second) {
        ++results_.failing[std::string(ClauseOfId(finding.id))];
      }
      Found& found = found_[finding.id];
      const ClusterPlan plan = PlanOf(index);
      if (!found.AddRuns(1, plan.steps.size() * plan.nodes.size())) continue;
      if (found.runs == 1) {
        progress_.SayFinding("found in run " + std::to_string(index + 1) + ": " + finding.id);
      }
      found.id = finding.id;
      found.plan = FormatClusterPlan(plan);
      found.trace = result;
      found.smallest = plan;
    }
    return options_.verdict.bisect.empty() || found_.empty();
  }

  ErrorOr<void> ShrinkAll() {
    if (Interrupted() || !options_.verdict.bisect.empty() || options_.shrink_runs == 0) return {};
    std::vector<Found*> all;
    for (auto& [id, found] : found_) all.push_back(&found);
    progress_.Begin("shrinking");
    const auto shrink = [&](int64_t i) {
      const Found& found = *all[static_cast<size_t>(i)];
      const ClusterPlan plan = ShrinkFor(found.id, found.smallest, builds_, options_.shrink_runs);
      return FormatClusterPlan(plan) + '\0' + ResultOfRun(plan);
    };
    auto done = InProcesses(std::ssize(all), options_.jobs, shrink,
                            [&](int64_t i, const std::string& both) {
                              ClusterCause& cause = *all[static_cast<size_t>(i)];
                              cause.plan = both.substr(0, both.find('\0'));
                              cause.trace = both.substr(cause.plan.size() + 1);
                              progress_.Update(i + 1, std::ssize(all));
                              return true;
                            });
    progress_.End();
    return done;
  }

  ErrorOr<void> Write(ClusterCause& cause) {
    const ClusterTrace trace = ParseClusterTrace(cause.trace).value_or(ClusterTrace());
    bool is_its = false;  // the event is the finding, or of its report
    for (const ClusterEvent& event : trace.events) {
      if (event.kind == Happening::kReport) {
        if (is_its) cause.report.push_back(event.text);
        continue;
      }
      is_its = event.kind == Happening::kFinding && event.text.starts_with(cause.id + " ");
      if (!is_its) continue;
      cause.detail = (event.node == kNoNode ? "" : trace.NameOf(event.node) + ": ") +
                     event.text.substr(cause.id.size() + 1);
    }
    if (cause.detail.empty()) {
      cause.detail = "it did not show again; do the plan's commands depend on the machine?";
      results_.trouble = cause.id + " is flaky";
    }
    const std::string folder = options_.folder + "/cluster-" + builds_.sha256.substr(0, 8) + "-" +
                               std::to_string(search_.seed);
    const std::string name = folder + "/" + FileNameOf(cause.id);
    cause.path = name + ".yaml";
    cause.replay = OwnCommand() + " cluster" + builds_.words + " " + AbsoluteWord(cause.path);
    const std::string head =
        Commented(cause.id + ": " + cause.detail + "\nreplay: " + cause.replay);
    if (auto written = WriteFindingFile(name + ".trace", cause.trace); !written) return written;
    return WriteFindingFile(cause.path, head + cause.plan);
  }

  void Describe() {
    const RealCorosync& first = builds_.first;
    results_.daemon = first.daemon();
    results_.version = CorosyncVersion(first.daemon(), first.libraries()).value_or("");
    results_.sha256 = builds_.sha256;
    results_.cmapsim = kVersion;
    results_.seed = search_.seed;
    results_.command = OwnCommand() + " " + search_.words + builds_.words;
    if (!search_.runs_option.empty()) {
      results_.command += " " + search_.runs_option + "=" + std::to_string(last_ + 1);
    }
    if (!options_.shard.empty()) results_.command += " --shard=" + options_.shard;
    const std::string& glob = options_.verdict.clause;
    if (glob != "*") results_.command += " --clause=" + ShellWord(glob);
    for (const ClusterClause& clause : ClausesMatching(glob))
      results_.clauses.emplace_back(clause.id);
    results_.status = !found_.empty() ? kFinding : results_.trouble.empty() ? kConforms : kTrouble;
    if (Interrupted()) results_.status = kInterruptedStatus;
  }

  ErrorOr<int> Tell() {
    Describe();
    const std::string json = FormatClusterJson(results_);
    const std::string text = options_.format == "json"
                                 ? json
                                 : WrapLines(FormatClusterResults(results_),
                                             options_.output.empty() ? OutputWidth() : 0);
    if (auto written = WriteOutput(options_.output, text); !written) return Error(written.error());
    if (options_.baseline.empty() || Interrupted()) return results_.status;
    const auto now = ReadResults(json, "this check");
    if (!now) return Error(now.error());
    const Comparison comparison = Compare(baseline_, *now);
    std::fputs(Fitted("\ncompared with the baseline\n" + FormatComparison(comparison)).c_str(),
               stderr);
    if (comparison.Count(Change::Kind::kNewlyFailing) > 0) return kFinding;
    return comparison.trouble.empty() ? kConforms : kTrouble;
  }

  const ClusterSearchOptions& options_;
  const Builds& builds_;
  const ClusterSearch& search_;
  int64_t shard_ = 0;
  int64_t shards_ = 1;
  std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::time_point::max();
  std::vector<RecordedTarget> baseline_;
  Progress progress_{stderr};
  std::map<std::string, Found> found_;
  int64_t unjudged_ = 0;
  int64_t missed_ = 0;  // runs that left out what was asked
  std::string last_missed_;
  int64_t last_ = 0;  // the number of the last run among those of all shards
  ClusterResults results_;
};

}  // namespace

void AddVerdictOptions(CommandLine& line, VerdictOptions& options) {
  line.AddOption("--clause", options.clause, "Only findings whose id matches count (default: *)")
      .TypeName("GLOB");
  line.AddFlag("--bisect", options.bisect, "broken",
               "For `git bisect run`: stop at the first finding, and end with 125 in place of 2; "
               "--bisect=mended swaps 0 and 1, to find a correction");
}

ErrorOr<void> CheckVerdictOptions(const VerdictOptions& options) {
  if (!options.bisect.empty() && options.bisect != "broken" && options.bisect != "mended") {
    return Error("--bisect=" + options.bisect + ": expected --bisect, or --bisect=mended");
  }
  if (auto known = CheckClauseGlob(options.clause); !known) {
    return Error("--clause=" + options.clause + ": " + known.error());
  }
  return {};
}

std::vector<ClusterFinding> Counting(const VerdictOptions& options, const ClusterTrace& trace) {
  std::vector<ClusterFinding> findings = trace.findings();
  std::erase_if(findings, [&](const auto& one) { return !MatchesId(options.clause, one.id); });
  return findings;
}

bool MissesWhatWasAsked(const VerdictOptions& options, const ClusterTrace& trace) {
  const std::vector<ClusterClause> asked = ClausesMatching(options.clause);
  const bool asks_commands = std::ranges::count(asked, "command.expected", &ClusterClause::id) != 0;
  const bool asks_only_end =
      std::ranges::count(asked, JudgedWhen::kAlways, &ClusterClause::when) == 0;
  return std::ranges::any_of(trace.unjudged(), [&](const std::string& unjudged) {
    if (unjudged.starts_with(kRestOfRun)) return true;
    if (unjudged.starts_with(kPartOfCommand)) return false;
    return unjudged.starts_with(kEndOfRun) ? asks_only_end : asks_commands;
  });
}

int StatusFor(const VerdictOptions& options, const ErrorOr<int>& status) {
  const int plain = status ? *status : Trouble(status.error());
  if (options.bisect.empty() || plain == kInterruptedStatus) return plain;
  if (plain == kTrouble) return kSkipCommit;
  return (plain == kFinding) == (options.bisect == "mended") ? kConforms : kFinding;
}

void AddClusterSearchOptions(CommandLine& line, ClusterSearchOptions& options) {
  AddBuildOptions(line, options.builds);
  AddVerdictOptions(line, options.verdict);
  line.AddOption("--jobs", options.jobs, "Runs at a time (default: 2)")
      .InRange(int64_t{1}, int64_t{256})
      .TypeName("N");
  line.AddOption("--for", options.duration, "How long to search, in real time, before shrinking")
      .TypeName("DURATION");
  line.AddOption("--shard", options.shard, "Only this part of the runs, such as 2/4")
      .TypeName("N/M");
  line.AddOption("--shrink-runs", options.shrink_runs, "Runs to shrink each finding (default: 40)")
      .InRange(int64_t{0}, int64_t{100'000})
      .TypeName("N");
  line.AddOption("--format", options.format, "Format of the results (default: text)")
      .OneOf({"text", "json"})
      .TypeName("text|json");
}

ErrorOr<int> SearchClusters(const ClusterSearchOptions& options, const Builds& builds,
                            const ClusterSearch& search) {
  return Searcher(options, builds, search).Run();
}

ClusterPlan ShrinkFor(const std::string& id, const ClusterPlan& plan, const Builds& builds,
                      int runs) {
  return ShrinkClusterPlan(plan, runs, [&](const ClusterPlan& smaller) {
    if (Interrupted()) return false;
    const auto run = RunCluster(smaller, builds);
    return run && !Interrupted() &&
           std::ranges::count(run->trace.findings(), id, &ClusterFinding::id) > 0;
  });
}

std::string Fitted(const std::string& text) {
  std::string fitted = WrapLines(text, OutputWidth() == 0 ? 80 : OutputWidth());
  if (!text.ends_with('\n') && !fitted.empty()) fitted.pop_back();
  return fitted;
}

}  // namespace cmapsim::tools
