#include "conformance/cluster/run/cluster_search.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <set>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/finding_files.h"
#include "conformance/cluster/run/in_processes.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/interruption.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

bool ShowsId(const ErrorOr<ClusterRun>& run, const std::string& id) {
  return run && !WasInterrupted() &&
         std::ranges::count(run->trace.findings(), id, &ev::Finding::id) > 0;
}

class Searcher {
 public:
  Searcher(const ClusterSearchSettings& settings, const Builds& builds, const ClusterSearch& search)
      : settings_(settings), builds_(builds), search_(search) {}

  ClusterSearchResult Run() {
    for (int64_t first = 0;; first = last_ + 1) {
      RunFrom(first);
      const bool has_stopped = MustStop();
      for (ClusterFinding& found : findings_) {
        if (!found.repeats.are_compared()) settings_.compare(found);
        if (found.is_excused_by_reference() && settings_.is_sure(found)) excused_.insert(found.id);
      }
      if (!has_stopped || MustStop() || WasInterrupted()) break;
    }
    // If no run has judged what was asked for, the last run is saved as the example.
    if (results_.cases > 0 && results_.clusters.skipped == results_.cases &&
        results_.problem.empty() && !settings_.stops_at_problem)
      ReportUnjudgedRun(last_judged_.first, results_.clusters.omitted + "\n", last_judged_.second);
    if (auto done = ShrinkAll(); !done) results_.problem = done.error();
    for (ClusterFinding& found : findings_) {
      if (auto written = WriteFinding(found); !written) {
        results_.problem = written.error();
        found.path.clear();
      }
    }
    if (WasInterrupted()) results_.problem = kInterrupted;
    return {results_, last_ + 1, !notes_.empty(), ids_, std::string(TraceIn(last_judged_.second))};
  }

 private:
  struct ExampleRun {
    ClusterPlan plan;    // the smallest of the runs that have shown the finding
    std::string result;  // from FormatTraceAndLogs; after shrinking, that of the shrunk plan
  };

  static size_t RankOf(const ClusterPlan& plan) { return plan.steps.size() * plan.nodes.size(); }

  // Whether a finding ends the search. One that the reference has excused before does not; it is
  // compared with the reference again only after the search.
  [[nodiscard]] bool MustStop() const {
    return settings_.stops_at_finding && std::ranges::any_of(findings_, [&](auto& one) {
             return settings_.is_new(one) && settings_.is_sure(one) && !one.is_by_chance &&
                    !excused_.contains(one.id);
           });
  }

  // Whether the run has a problem, or may become a finding's example. In a check any run with a
  // finding may, because there the example need not be the smallest run.
  [[nodiscard]] bool MayBecomeExample(const ClusterPlan& plan, const ClusterRun& run) const {
    const auto is_new = [&](const ev::Finding& finding) {
      const auto known = examples_.find(finding.id);
      return search_.expects_known || known == examples_.end() ||
             RankOf(plan) < RankOf(known->second.plan);
    };
    return run.problem || std::ranges::any_of(run.trace.findings(settings_.clause), is_new);
  }

  // Runs the plan. Returns a text of FormatTraceAndLogs. If the run is not judged, the lines that
  // say why and a zero byte come before that text.
  [[nodiscard]] std::string ResultOfRun(const ClusterPlan& plan,
                                        const CommonStart& start = {}) const {
    const auto run = RunCluster(plan, builds_, {.source = search_.source, .start = start});
    // Repeat a new finding without the checkpoint, because users replay it without one.
    if (run && run->start.place && MayBecomeExample(plan, *run)) return ResultOfRun(plan);
    if (!run) return run.error() + "\n";
    // A check expects the defect kIdOfHashOnly, even if it selects other clauses.
    const bool is_expected = search_.expects_known && !run->trace.findings(kIdOfHashOnly).empty();
    if (run->problem && run->trace.findings(settings_.clause).empty() && !is_expected) {
      return run->problem->line + "\n" + run->problem->details + '\0' +
             FormatTraceAndLogs(run->trace);
    }
    const bool needs_logs = run->trace.findings().empty() || MayBecomeExample(plan, *run);
    return needs_logs || !start.store ? FormatTraceAndLogs(run->trace)
                                      : FormatClusterTrace(run->trace);
  }

  // Says why a run is not judged, in whole lines, and saves it. A long search may have thousands
  // for one reason, of which only the first are saved.
  void ReportUnjudgedRun(int64_t number, std::string lines, std::string_view both) {
    constexpr int kMostSaved = 50;
    const std::string run = std::to_string(number + 1);
    const std::string why = lines.substr(0, lines.find('\n'));
    // With `stops_at_problem`, do not save the run, because the caller shows it itself.
    if (!settings_.stops_at_problem && !WasInterrupted() && ++saved_[why] <= kMostSaved) {
      lines += SaveUnjudgedRun(settings_.directory + "/not-judged-" + run, search_.plan_of(number),
                               builds_, why, both);
    }
    progress_.Say("run " + run + ": " + std::string(Trimmed(lines, "\n")));
  }

  void RunFrom(int64_t first) {
    const SearchLimits& limits = settings_.limits;
    progress_.BeginPhase("clusters");
    CheckpointStore store;
    const auto run = [&](int64_t number) {
      const ClusterPlan plan = search_.plan_of(number);
      // This run saves a checkpoint for the run that comes `jobs` places later in the shard. The
      // runs in between may have begun already, and so could not use it.
      const int64_t later = limits.shard.Nth(limits.shard.Count(0, number) + limits.jobs);
      const auto common =
          later < search_.runs ? CommonCheckpoint(plan, search_.plan_of(later)) : std::nullopt;
      return ResultOfRun(plan, {&store, common});
    };
    const std::string left = RunShard(
        limits, search_.runs, search_.is_open_ended, progress_, run,
        [&](int64_t number, const std::string& result) { return AddRun(number, result); }, first);
    if (!left.empty()) results_.problem = left;
  }

  void PrintNewNotes(int64_t number, const ClusterTrace& trace) {
    if (!search_.notes_on) return;
    for (const std::string& note : search_.notes_on(trace)) {
      if (notes_.insert(note).second)
        progress_.Say("cmapsim: note: " + note + " (in run " + std::to_string(number + 1) + ")");
    }
  }

  // Returns whether the search goes on.
  bool AddRun(int64_t number, const std::string& result) {
    last_ = number;
    const WrittenClusterPlan* const written =
        number < std::ssize(search_.written_plans)
            ? &search_.written_plans[static_cast<size_t>(number)]
            : nullptr;
    if (written != nullptr && !written->unmet_need.empty()) {
      results_.clusters.skipped_plans.push_back(written->name + " (needs " + written->unmet_need +
                                                ")");
      return true;
    }
    const auto trace = ParseClusterTrace(TraceIn(result));
    if (!trace) {
      const std::string lines(TraceIn(result));
      ReportUnjudgedRun(number, lines, result.substr(std::min(lines.size() + 1, result.size())));
      results_.problem = Count(++unjudged_, "more run") +
                         " could not be judged: " + result.substr(0, result.find('\n'));
      // Stop if none of the first runs can be judged: the build or the plan probably never works.
      constexpr int64_t kEnough = 3;
      return !settings_.stops_at_problem && (results_.cases > 0 || unjudged_ < kEnough);
    }
    last_judged_ = {number, result};
    AddIdsOfRun(*trace, ids_);
    PrintNewNotes(number, *trace);
    if (written != nullptr) results_.clusters.written_plans.push_back(written->name);
    AddClusterRun(*trace, results_);
    if (written != nullptr && !written->is_evidence &&
        !AddOmissionsOfWrittenPlan(written->name, *trace, results_))
      ReportUnjudgedRun(number, results_.problem + "\n", result);
    for (const ev::Finding& event : trace->findings(settings_.clause)) {
      const ClusterPlan plan = search_.plan_of(number);
      ClusterFinding once = {{.id = event.id, .runs = 1, .rank = RankOf(plan)}};
      once.example = number + 1;
      once.numbers = {once.example};
      if (written != nullptr) {
        const KnownDefect* const defect = written->broken_by;
        once.is_expected = defect != nullptr && defect->in_evidence == event.id &&
                           IsListed(event.text, defect->texts);
        if (once.is_expected) once.known = defect->reason;
        // Prefer as the example a plan that a correct build is known to pass.
        once.rank = written->is_evidence || once.is_expected ? 1 : 0;
        once.written_plans = {written->name};
        once.written_plan = written->name;
        once.promise = written->promise;
      }
      ClusterFinding& sum = results_.clusters.Add(once);
      if (sum.example == once.example) {
        sum.plan = FormatGeneratedPlan(plan);
        examples_[sum.id] = {plan, result};
      }
      if (sum.runs > 1 || (!settings_.names_old_findings && !settings_.is_new(sum))) continue;
      progress_.SayFinding("found in run " + std::to_string(sum.example) + ": " + sum.id +
                           (settings_.is_new(sum) ? "" : " (known)"));
    }
    return !MustStop();
  }

  ErrorOr<void> ShrinkAll() {
    if (WasInterrupted() || settings_.stops_at_finding || settings_.shrink_runs == 0) return {};
    std::vector<ClusterFinding*> all;
    for (ClusterFinding& found : findings_) all.push_back(&found);
    // Only new findings that count are shrunk. A written plan is never shrunk, because what it
    // expects holds only after all of its steps.
    std::erase_if(all, [&](const ClusterFinding* found) {
      return !settings_.is_new(*found) || found->is_by_chance || !found->written_plan.empty();
    });
    progress_.BeginPhase("shrinking");
    const auto shrink = [&](int64_t i) {
      const ClusterFinding& found = *all[static_cast<size_t>(i)];
      const ClusterPlan& whole = examples_.at(found.id).plan;
      ClusterPlan plan = ShrinkFor(found.id, whole, builds_, settings_.shrink_runs, search_.given);
      if (settings_.reference && ShowsId(RunCluster(plan, *settings_.reference), found.id))
        plan = whole;
      return FormatGeneratedPlan(plan) + '\0' + ResultOfRun(plan);
    };
    auto done = InProcesses(
        std::ssize(all), settings_.limits.jobs, shrink, [&](int64_t i, const std::string& both) {
          ClusterFinding& finding = *all[static_cast<size_t>(i)];
          finding.plan = both.substr(0, both.find('\0'));
          examples_.at(finding.id).result = both.substr(finding.plan.size() + 1);
          progress_.Update(i + 1, std::ssize(all));
          return true;
        });
    progress_.End();
    return done;
  }

  ErrorOr<void> WriteFinding(ClusterFinding& finding) {
    const std::string name = settings_.directory + "/" + names_.Of(finding.id);
    finding.path = name + ".yaml";
    const ExampleRun& example = examples_.at(finding.id);
    finding.trace = SplitLines(TraceIn(example.result));
    const ClusterTrace trace = ParseClusterTrace(TraceIn(example.result)).value_or(ClusterTrace());
    bool is_its = false;  // whether the event is this finding, or a line of its report
    for (const ClusterEvent& event : trace.events) {
      if (event.kind == EventKind::kReport) {
        if (is_its) finding.report.push_back(event.As<ev::Report>().line);
        continue;
      }
      is_its = event.kind == EventKind::kFinding && event.As<ev::Finding>().id == finding.id;
      if (!is_its) continue;
      finding.debug = DebugCommandOf(trace, event, builds_.words, finding.path);
      finding.detail = (event.node == kNoNode ? "" : trace.NameOf(event.node) + ": ") +
                       event.As<ev::Finding>().text;
    }
    if (finding.detail.empty()) {
      finding.detail =
          "the finding did not recur when the plan was rerun; check whether the plan's commands "
          "depend on the state of this machine";
      results_.problem = finding.id + " is flaky";
    }
    finding.replay = OwnCommand() + " cluster" + builds_.words + " " + AbsoluteWord(finding.path);
    finding.real_time = RealTimeCommandOf(example.plan, builds_, finding.path);
    const std::string head = AsYamlComment(
        finding.id + ": " + finding.detail +
        (finding.written_plan.empty() ? "" : "\n" + PromiseOf(finding)) +
        "\nreplay: " + finding.replay + (finding.debug.empty() ? "" : "\ndebug: " + finding.debug));
    if (auto written = WriteRunFiles(name, example.result, finding.id, finding.replay); !written)
      return written;
    return WriteFindingFile(finding.path, head + finding.plan);
  }

  const ClusterSearchSettings& settings_;
  const Builds& builds_;
  const ClusterSearch& search_;
  FileNames names_;
  Progress progress_{stderr};
  std::map<std::string, ExampleRun> examples_;  // by id
  std::map<std::string, int> saved_;  // how many runs each reason has kept from being judged
  std::set<std::string> excused_;
  std::set<std::string> ids_;
  std::set<std::string> notes_;
  std::pair<int64_t, std::string> last_judged_;  // the number and the result of that run
  int64_t unjudged_ = 0;
  int64_t last_ = 0;  // the number of the last run among those of all shards
  RecordedTarget results_ = NewClusterRecord(search_.seed, settings_.clause);
  std::vector<ClusterFinding>& findings_ = results_.clusters.findings;
};

}  // namespace

ClusterPlan ShrinkFor(const std::string& id, const ClusterPlan& plan, const Builds& builds,
                      int runs, const std::optional<ClusterPlan>& given) {
  CheckpointStore store;
  ClusterPlan best = plan;
  ClusterPlan sure = plan;  // the last plan that has shown the id without a checkpoint
  const auto still_shows = [&](const ClusterPlan& smaller) {
    if (WasInterrupted()) return false;
    const auto run =
        RunCluster(smaller, builds, {.start = {&store, CommonCheckpoint(smaller, best)}});
    if (!ShowsId(run, id)) return false;
    best = smaller;
    if (!run->start.place) sure = smaller;
    return true;
  };
  best = ShrinkClusterPlan(plan, runs, still_shows, given);
  return best == sure || WasInterrupted() || ShowsId(RunCluster(best, builds), id) ? best : sure;
}

std::string RunShard(const SearchLimits& limits, int64_t runs, bool is_open_ended,
                     Progress& progress, const std::function<std::string(int64_t)>& work,
                     const std::function<bool(int64_t, const std::string&)>& take, int64_t first) {
  const int64_t made = limits.shard.Count(0, first);
  const int64_t count = limits.shard.Count(0, runs);
  const bool ends_by_time = is_open_ended && limits.duration > 0;
  bool is_cut = false;
  const auto done = InProcesses(
      count - made, limits.jobs, [&](int64_t i) { return work(limits.shard.Nth(made + i)); },
      [&](int64_t nth, const std::string& result) {
        const int64_t i = made + nth;
        const bool goes_on = take(limits.shard.Nth(i), result);
        progress.Update(i + 1, ends_by_time ? i + 1 : count);
        const bool is_late = limits.IsLate();
        is_cut = goes_on && is_late && !ends_by_time && i + 1 < count;
        return goes_on && !is_late;
      });
  progress.End();
  if (is_cut || WasInterrupted()) return SearchLimits::WhyStopped();
  return done ? "" : done.error();
}

ClusterSearchResult RunClusterSearch(const ClusterSearchSettings& settings, const Builds& builds,
                                     const ClusterSearch& search) {
  return Searcher(settings, builds, search).Run();
}

}  // namespace cluster
}  // namespace cmapsim
