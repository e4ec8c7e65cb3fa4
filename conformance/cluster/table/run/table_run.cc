#include "conformance/cluster/table/run/table_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <set>
#include <tuple>
#include <utility>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/cluster_search.h"
#include "conformance/cluster/run/finding_files.h"
#include "conformance/cluster/table/advice.h"
#include "conformance/cluster/table/failure_table.h"
#include "conformance/cluster/table/rows.h"
#include "conformance/cluster/table/run/margins.h"
#include "conformance/cluster/table/run/remedy_trial.h"
#include "conformance/cluster/table/spares.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/core/match/glob.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kNeedsGuess[] = "this finding assumes that Proxmox HA has armed the watchdog";

auto RankOf(const FailureRow& row) {
  return std::tuple(row.severity, !row.is_advisory, row.outage_lasts, row.longest_outage_ms);
}

// The subject of the finding's sentence, with a space. Empty: the sentence has its own.
std::string NodeOfFinding(const ClusterTrace& trace, const std::string& id) {
  for (const ClusterEvent& event : trace.events) {
    const auto* const finding = event.If<ev::Finding>();
    if (finding != nullptr && finding->id == id && event.node != kNoNode)
      return trace.NameOf(event.node) + " ";
  }
  return {};
}

// Why the row is not judged, or else what the judges say of the whole cluster.
std::vector<std::string> RemarksOn(const FailureRow& row, const ClusterTrace& trace) {
  std::vector<std::string> remarks;
  for (const ClusterEvent& event : trace.events) {
    const auto* const allowed = event.If<ev::Allowed>();
    if (allowed != nullptr && row.warns() && ClauseOfId(allowed->id) == "program.exit")
      remarks.push_back("on " + trace.NameOf(event.node) + ", " + allowed->text);
    const bool tells = row.severity == Severity::kNotJudged
                           ? event.kind == EventKind::kLeftOut
                           : event.kind == EventKind::kRemark && event.node == kNoNode;
    if (tells && !RemarkIn(event).empty()) remarks.push_back(RemarkIn(event));
  }
  return remarks;
}

bool HasClauseWithVerdict(Verdict verdict, const ClusterTrace& trace, const std::string& glob) {
  return std::ranges::count(ResultsOfClauses(trace, glob), verdict, &ClauseResult::verdict) != 0;
}

struct RowRun {
  int64_t number;  // from 1
  ClusterPlan plan;
  std::string result;  // FormatTraceAndLogs
  ClusterTrace trace;
  FailureRow row;
};

struct RowRuns {
  PlannedRow planned;
  std::string node;  // the name of the node that fails, if it is one
  std::string name;
  std::string file;
  std::vector<FailureRow> all = {};
  // The first run, and each that was the worst so far, or had a new finding.
  std::vector<RowRun> kept = {};
  std::vector<std::string> ids = {};
  std::set<std::string> certain_ids = {};  // those that needed no watchdog in some run
  std::set<std::string> guessed_ids = {};  // those that need the guessed watchdog
  bool lacks_verdict = false;              // of a clause in some run
  bool may_race = false;
  int64_t short_runs = 0;
  std::vector<ClusterFinding> findings = {};  // one for each of `ids`
  bool is_remedied = false;                   // it was in the trial of a remedy that helps

  // Whether all its findings count only if a remedy ends them.
  [[nodiscard]] bool needs_trial() const {
    return !ids.empty() && std::ranges::all_of(ids, [&](auto& id) { return planned.Excuses(id); });
  }
  [[nodiscard]] const RowRun& worst() const {
    return *std::ranges::max_element(kept, {}, [](const RowRun& run) { return RankOf(run.row); });
  }
  // Whether the runs may be forgotten, because they are judged and have no finding.
  [[nodiscard]] bool is_dispensable() const { return worst().row.severity < Severity::kNotJudged; }
  // The worst run's row, with the counts, the outages and the clauses of all runs.
  [[nodiscard]] FailureRow Summary() const {
    FailureRow row = worst().row;
    row.runs = std::ssize(all);
    row.short_runs = short_runs;
    row.has_fencing = std::ranges::any_of(all, &FailureRow::has_fencing);
    row.worst_runs = std::ranges::count(all, row.severity, &FailureRow::severity);
    const auto [least, most] = std::ranges::minmax(all, {}, [](const FailureRow& one) {
      return std::pair(one.outage_lasts, one.longest_outage_ms);
    });
    row.outage_lasts = most.outage_lasts;
    row.longest_outage_ms = most.longest_outage_ms;
    row.outage = most.outage;
    if (least.outage != most.outage) {
      const std::string from = FormatTenths(least.longest_outage_ms * kMillisecond);
      row.outage = most.outage_lasts ? least.outage + " or lasts"
                                     : from.substr(0, from.find(' ')) + " to " + most.outage;
    }
    row.clauses.clear();
    for (const std::string& id : ids) AddIfNew(ClauseOfId(id), row.clauses);
    if (!ids.empty()) row.severity = Severity::kFinding;
    return row;
  }
};

// A run that is still to be made.
struct PendingRun {
  RowRuns* row;
  std::optional<int64_t> variation = {};  // none: the row's own plan; 0: just after the monitor
  bool is_short = false;                  // a node that is fenced does not return
};

class TableRun {
 public:
  TableRun(const TableSettings& settings, const UserFiles& files, const Builds& builds)
      : settings_(settings), files_(files), builds_(builds) {}

  ErrorOr<TableResult> Run() {
    AddRow({"none"});
    const ClusterPlan plain = PlanOf(rows_[0]);
    const auto first =
        RunCluster(plain, builds_, {.source = settings_.source, .start = {&store_, 0}});
    if (!first) return Error(first.error());
    const bool is_sound = first->trace.findings(settings_.clause).empty();
    if (first->problem && is_sound) {
      end_.problem = first->problem;
      end_.problem->details += SaveUnjudgedRun(
          PathOf(rows_[0]), plain, builds_, first->problem->line, FormatTraceAndLogs(first->trace));
      for (const Changes& changes : Diagnose(files_, plain, first->trace))
        results_.clusters.table.remedies.push_back(
            TryRemedy(changes, {{plain}}, builds_, settings_.limits));
      return end_;
    }
    PrintRefusedCheckpoint(first->start.obstacle);
    // Each shard makes the run without a failure. If that run is sound, only the first reports it.
    const bool is_first_shard = settings_.limits.shard.index == 0;
    if (auto run = ReadRun(rows_[0], plain, FormatTraceAndLogs(first->trace));
        run && (!is_sound || is_first_shard))
      AddRun(rows_[0], std::move(*run));
    results_.clusters.table.cluster = files_.Setting("totem.cluster_name");
    if (is_sound) {
      results_.clusters.table.spares = SparesOf(files_, SchedulerAnswer(first->scheduler_output));
      const std::vector<PlannedRow> planned = RowsOfTable(files_, first->trace);
      for (const PlannedRow& row : planned) AddRow(row);
      if (auto known = CheckAllowedRows(); !known) return Error(known.error());
      RunFirstPass();
      RerunRowsThatMissedStart();
      DropMissedRows();
      RepeatRows(RepeatsOfRows(planned, settings_.runs));
    }
    if (first->start.obstacle.empty()) PrintRefusedCheckpoint(store_.WhyRejected());
    for (RowRuns& row : rows_) {
      if (!row.kept.empty()) ConcludeRow(row);
    }
    for (const auto& [id, found] : diagnosed_) TryChanges(found);
    for (FailureRow& row : results_.clusters.table.rows) AddFindings(row);
    if (is_sound && is_first_shard && settings_.finds_margins && results_.problem.empty()) {
      progress_.BeginPhase("margins");
      progress_.Update(0, 1);
      auto margins =
          FindMargins(files_, TypicalNodes(plain, first->trace), builds_, settings_.limits);
      if (!margins) StopAtProblem(margins.error());
      if (margins) results_.clusters.table.margins = std::move(*margins);
    }
    if (WasInterrupted()) results_.problem = kInterrupted;
    return end_;
  }

 private:
  struct Diagnosed {
    Changes changes;
    std::vector<std::pair<RowRuns*, const RowRun*>> runs;  // one for each row
  };

  // Every shard adds every row in the same order, so all give a row the same file name.
  void AddRow(const PlannedRow& row) {
    const std::string node = row.node == kNoNode ? "" : files_.plan.NameOf(row.node);
    const std::string name = NameOfFailure(row.kind, node);
    rows_.push_back({row, node, name, names_.Of(row.other_id.empty() ? name : row.other_id)});
  }
  [[nodiscard]] ClusterPlan PlanOf(const RowRuns& row) const {
    return row.planned.PlanOf(files_.plan);
  }

  // Returns the variation that decides how the cluster forms. There is only one for each node that
  // may become the DC, so that runs share checkpoints. But pacemaker's random fencing delays depend
  // on how the cluster has formed, so with pcmk_delay_max each variation forms its own.
  [[nodiscard]] int64_t FormingVariationOf(int64_t variation) const {
    const bool has_random_delay = !files_.cib.All("nvpair", "name", "pcmk_delay_max").empty();
    return has_random_delay || variation == 0
               ? variation
               : (variation - 1) % std::popcount(files_.plan.members()) + 1;
  }

  // Returns a variation of the row's plan. The moment of its failure differs from row to row too.
  // Otherwise rows that cut the same link would all try the same timing of a race.
  [[nodiscard]] ClusterPlan VariedPlanOf(const RowRuns& row, int64_t variation) const {
    const int64_t own = variation * std::ssize(rows_) + (&row - rows_.data());
    ClusterPlan plan = VariedPlan(PlanOf(row), files_.timing, FormingVariationOf(variation));
    plan.seed += static_cast<uint64_t>(variation) * kFormingSeeds;
    plan.steps = VariedPlan(PlanOf(row), files_.timing, own).steps;
    return plan;
  }

  [[nodiscard]] ClusterPlan PlanOf(const PendingRun& run) const {
    const RowRuns& row = *run.row;
    if (!run.variation) return PlanOf(row);
    if (*run.variation == 0)
      return WithCrashJustAfterMonitor(PlanOf(row), row.kept[0].trace).value_or(PlanOf(row));
    ClusterPlan plan = VariedPlanOf(row, *run.variation);
    if (run.is_short) plan.boot = kNeverBoots;
    return plan;
  }

  [[nodiscard]] static bool Allows(const ClusterGlob& glob, const RowRuns& row) {
    if (!glob.selects_rows) return false;
    const Glob pattern = Glob::Checked(glob.text);
    const std::string& id = row.planned.other_id;
    return pattern.Matches(row.name) || (!id.empty() && pattern.Matches(id));
  }

  [[nodiscard]] ErrorOr<void> CheckAllowedRows() const {
    std::vector<std::string_view> names;
    for (const RowRuns& row : rows_) names.emplace_back(row.name);
    for (const ClusterGlob& glob : files_.plan.allow) {
      if (!glob.selects_rows || std::ranges::any_of(rows_, std::bind_front(&Allows, glob)))
        continue;
      return Error(settings_.source.file + ": `allow` names " + Quoted(glob.text) +
                   ", which is not a row of this table; " + Suggestion(glob.text, names));
    }
    return {};
  }

  [[nodiscard]] std::string ResultOf(const ClusterPlan& plan) {
    const auto run = RunCluster(plan, builds_, {.source = settings_.source, .start = {&store_, 0}});
    return run ? FormatTraceAndLogs(run->trace) : run.error();
  }

  // Makes the runs. Returns the short ones that were not `ok`, which must be made again in full,
  // because their verdict may only come from the fenced node not returning.
  std::vector<PendingRun> MakeRuns(const std::string& what, const std::vector<PendingRun>& runs,
                                   const Shard& shard = {}) {
    if (runs.empty() || !results_.problem.empty()) return {};
    const auto work = [&](int64_t i) { return ResultOf(PlanOf(runs[static_cast<size_t>(i)])); };
    std::vector<PendingRun> again;
    const auto take = [&](int64_t i, const std::string& result) {
      const PendingRun& pending = runs[static_cast<size_t>(i)];
      const auto [row, variation, is_short] = pending;
      auto run = ReadRun(*row, PlanOf(pending), result);
      if (!run) return false;
      if (is_short && run->row.severity != Severity::kOk) {
        again.push_back({row, variation});
      } else {
        row->short_runs += is_short ? 1 : 0;
        AddRun(*row, std::move(*run));
      }
      return true;
    };
    SearchLimits limits = settings_.limits;
    limits.shard = shard;
    progress_.BeginPhase(what);
    StopAtProblem(
        RunShard(limits, std::ssize(runs), /*is_open_ended=*/false, progress_, work, take));
    return again;
  }

  // Only this pass is divided among the shards. Each shard makes the later runs of its own rows.
  void RunFirstPass() {
    std::vector<PendingRun> runs;
    for (size_t i = 1; i < rows_.size(); ++i) runs.push_back({&rows_[i]});
    MakeRuns("failures", runs, settings_.limits.shard);
  }

  // If a row's fault has missed the start of its resource, the row runs again with the fault on the
  // node where pacemaker has started that resource.
  void RerunRowsThatMissedStart() {
    std::vector<PendingRun> moved;
    for (RowRuns& row : rows_) {
      const auto next =
          row.kept.empty() ? std::nullopt : AimedAtActualStart(row.planned, row.kept[0].trace);
      if (!next) continue;
      row.planned = *next;
      if (row.is_dispensable()) row = {row.planned, row.node, row.name, row.file};
      moved.push_back({&row});
    }
    MakeRuns("rows rerun on another node", moved);
  }

  // Drops the rows whose operation pacemaker has not run, because their failure has not happened.
  void DropMissedRows() {
    for (RowRuns& row : rows_) {
      if (row.kept.empty() || !row.is_dispensable() ||
          !MissesOperation(row.planned, row.kept[0].trace))
        continue;
      progress_.Say("cmapsim: note: the row " + Quoted(row.name) +
                    " is omitted, because pacemaker never runs the operation that would fail");
      row.kept.clear();
    }
  }

  // Repeats the rows at other moments, each at most as often as `most` says. Runs that share a
  // checkpoint follow each other. If a row's first run was `ok`, and its fenced node returned only
  // after the race was decided, the repeats are short runs, in which that node stays off.
  void RepeatRows(const std::vector<int64_t>& most) {
    std::vector<PendingRun> repeats;
    for (size_t i = 0; i < most.size(); ++i) {
      RowRuns& row = rows_[i + 1];
      if (row.kept.empty() || most[i] == 0) continue;
      const ClusterTrace& first = row.kept[0].trace;
      const bool has_monitor = WithCrashJustAfterMonitor(PlanOf(row), first).has_value();
      if (has_monitor) repeats.push_back({&row, 0});
      // A row has two runs already if RerunRowsThatMissedStart has moved its fault. Its first run
      // then missed the failure, and cannot rule out a race.
      row.may_race = row.all.size() > 1 || MayRace(row.planned, first);
      // Runs with a congested link take long. Unless --runs asks for it, such a row is not repeated
      // if its first run is already not `ok`.
      if (settings_.runs == 0 && row.planned.loses_packets() &&
          row.all[0].severity != Severity::kOk)
        continue;
      const bool is_short = row.all[0].severity == Severity::kOk && ReturnsAfterRace(first);
      for (int64_t variation = 1; row.may_race && variation <= most[i] - (has_monitor ? 1 : 0);
           ++variation)
        repeats.push_back({&row, variation, is_short});
    }
    std::ranges::stable_sort(
        repeats, {}, [&](auto& one) { return FormingVariationOf(one.variation.value_or(0)); });
    while (!repeats.empty()) repeats = MakeRuns("repeated rows", repeats);
  }

  void PrintRefusedCheckpoint(const std::string& why) {
    if (why.empty() || WasInterrupted()) return;
    progress_.Say(
        "cmapsim: note: cannot use a checkpoint, so each run starts the cluster from scratch, "
        "which takes longer: " +
        why);
  }

  void StopAtProblem(const std::string& why) {
    if (!why.empty()) results_.problem = why;
  }

  // `result`: a trace, or why there is none, which stops the table.
  std::optional<RowRun> ReadRun(const RowRuns& runs, const ClusterPlan& plan,
                                const std::string& result) {
    auto trace = ParseClusterTrace(TraceIn(result));
    if (!trace) {
      StopAtProblem(runs.name + ": " + result);
      return std::nullopt;
    }
    FailureRow row = RowOfFailure(runs.planned.kind, *trace, settings_.clause, runs.planned.rules);
    row.node = runs.node;
    row.other_id = runs.planned.other_id;
    row.duration_ms = runs.planned.duration / kMillisecond;
    return RowRun{std::ssize(runs.all) + 1, plan, result, std::move(*trace), std::move(row)};
  }

  void AddRun(RowRuns& runs, RowRun run) {
    runs.all.push_back(run.row);
    AddIdsOfRun(run.trace, end_.ids);
    runs.lacks_verdict |= run.row.severity == Severity::kNotJudged ||
                          HasClauseWithVerdict(Verdict::kSkipped, run.trace, settings_.clause);
    bool is_news = runs.kept.empty() || RankOf(run.row) > RankOf(runs.worst().row);
    for (const ev::Finding& finding : run.trace.findings(settings_.clause)) {
      is_news = AddIfNew(finding.id, runs.ids) || is_news;
      if (DependsOnWatchdog(finding.id, run.trace) == NeedsWatchdog::kNo)
        runs.certain_ids.insert(finding.id);
    }
    if (runs.all.size() == 1 && !runs.ids.empty()) progress_.SayFinding({});
    if (is_news) runs.kept.push_back(std::move(run));
    // Write the row's plan now, so that it can be used before the table is complete. Ignore an
    // error, because SaveRun writes the plan again and reports it.
    if (runs.all.size() == 1) static_cast<void>(WritePlan(PathOf(runs), runs.kept[0]));
  }

  [[nodiscard]] std::string PathOf(const RowRuns& runs) const {
    return settings_.directory + "/" + runs.file;
  }
  [[nodiscard]] std::string ReplayOf(const std::string& path) const {
    return OwnCommand() + " cluster" + builds_.words + " " + AbsoluteWord(path + ".yaml");
  }
  [[nodiscard]] ErrorOr<void> WritePlan(const std::string& path, const RowRun& run) const {
    const std::string head =
        run.row.failure() + ": " + run.row.course + "\nreplay: " + ReplayOf(path);
    return WriteFindingFile(path + ".yaml", AsYamlComment(head) + FormatGeneratedPlan(run.plan));
  }

  void ConcludeRow(RowRuns& runs) {
    FailureRow row = runs.Summary();
    row.number = &runs - rows_.data();
    row.is_allowed = row.warns() && std::ranges::any_of(files_.plan.allow, [&](auto& glob) {
                       return Allows(glob, runs);
                     });
    row.needs_guess = files_.guesses_watchdog && !runs.ids.empty();
    std::vector<std::string> told;  // the ids of the findings saved so far
    SaveRun(runs, runs.worst(), row, told);
    for (const RowRun& run : runs.kept) {
      const auto is_new = [&](const ev::Finding& one) { return !IsListed(one.id, told); };
      if (std::ranges::any_of(run.trace.findings(settings_.clause), is_new))
        SaveRun(runs, run, row, told);
    }
    if (row.severity != Severity::kOk) row.remarks = RemarksOn(row, runs.worst().trace);
    results_.clusters.table.rows.push_back(std::move(row));
  }

  // Decides which of the row's findings count, which needs the trials of the remedies.
  void AddFindings(FailureRow& row) {
    const RowRuns& runs = rows_[static_cast<size_t>(row.number)];
    bool has_excused = false;
    bool has_counting = false;
    for (ClusterFinding found : runs.findings) {
      const bool is_excused = runs.planned.Excuses(found.id) && !runs.is_remedied &&
                              !runs.guessed_ids.contains(found.id);
      has_excused |= is_excused;
      has_counting |= !is_excused && !runs.guessed_ids.contains(found.id);
      found.needs_strict = is_excused && !settings_.is_strict;
      if (is_excused) found.detail += "; " + WhoseDefect(found.id, row);
      results_.clusters.Add(found);
    }
    row.needs_strict = has_excused && !has_counting;
    // A row with a finding does not show that one of its runs was not judged. If that finding does
    // not count, the table could pass, so it is marked as incomplete.
    if ((row.needs_guess || row.needs_strict) && runs.lacks_verdict)
      StopAtProblem(runs.name + ": one of its runs could not be judged completely");
    row.advice = AdviceOn(row, runs.planned, runs.ids);
  }

  // The ids of the run's findings that need the guessed watchdog.
  [[nodiscard]] std::set<std::string> IdsThatNeedGuessedWatchdog(const RowRuns& runs,
                                                                 const RowRun& run) {
    ClusterPlan plan = run.plan;
    if (!files_.guesses_watchdog || std::exchange(plan.watchdog, 0) == 0) return {};
    std::set<std::string> guessed;
    std::optional<ClusterTrace> without;
    const auto holds_without = [&](const std::string& id) {
      if (!without) without = ParseClusterTrace(TraceIn(ResultOf(plan)));
      if (without && !HasClauseWithVerdict(Verdict::kSkipped, *without, id))
        return without->findings(id).empty() &&
               !HasClauseWithVerdict(Verdict::kInconclusive, *without, id);
      StopAtProblem(runs.name + ": the run without Proxmox HA's watchdog could not be judged");
      return false;
    };
    for (const ev::Finding& finding : run.trace.findings(settings_.clause)) {
      if (runs.certain_ids.contains(finding.id)) continue;
      if (DependsOnWatchdog(finding.id, run.trace) == NeedsWatchdog::kYes ||
          holds_without(finding.id))
        guessed.insert(finding.id);
    }
    return guessed;
  }

  void SaveRun(RowRuns& runs, const RowRun& run, FailureRow& row, std::vector<std::string>& told) {
    const ClusterTrace& trace = run.trace;
    const bool is_worst = &run == &runs.worst();
    const std::string path = PathOf(runs) + (is_worst ? "" : fmt::format("-run-{}", run.number));
    const std::string plan = FormatGeneratedPlan(run.plan);
    const std::string replay = ReplayOf(path);
    const auto written = WriteRunFiles(path, run.result, row.failure(), replay).and_then([&] {
      return WritePlan(path, run);
    });
    if (!written) StopAtProblem(written.error());
    if (is_worst) {
      AddClusterRun(trace, results_);
      std::tie(row.path, row.plan, row.replay) = std::tuple(path + ".yaml", plan, replay);
      row.trace = SplitLines(TraceIn(run.result));
    }
    if (row.severity != Severity::kOk)
      end_.saved.push_back({row.failure(), trace, written ? path : "", replay});
    const std::set<std::string> guessed = IdsThatNeedGuessedWatchdog(runs, run);
    // The first row that shows an id is its example.
    for (ClusterFinding& found : FindingsOfRun(trace, settings_.clause, plan, replay)) {
      if (!AddIfNew(found.id, told)) continue;
      found.path = path + ".yaml";
      found.example = row.number + 1;
      found.numbers = {found.example};
      found.detail = row.failure() + ": " + NodeOfFinding(trace, found.id) + found.detail;
      const bool needs_guess = guessed.contains(found.id);
      if (needs_guess) found.detail += std::string("; ") + kNeedsGuess;
      found.is_guessed = needs_guess && !settings_.is_strict;
      row.needs_guess &= needs_guess;
      if (needs_guess) runs.guessed_ids.insert(found.id);
      runs.findings.push_back(found);
    }
    if (row.is_allowed) return;
    for (Changes& changes :
         DiagnoseRun(files_, run.plan, trace, runs.planned.rules.must_serve, subjects_)) {
      if (!AddIfNew(changes.id, row.remedies)) continue;
      Diagnosed& found = diagnosed_[changes.id];
      const size_t known = subjects_.size();
      subjects_.insert(changes.subjects.begin(), changes.subjects.end());
      // Changes that concern a new resource or constraint replace the earlier changes. They include
      // the earlier ones, because the diagnosis was given `subjects_`.
      if (found.runs.empty() || subjects_.size() > known) found.changes = std::move(changes);
      found.runs.emplace_back(&runs, &run);
    }
  }

  // Tries a remedy on the runs that have shown the cause, at other moments too. Rows in which a
  // node dies or is cut off show what it costs.
  void TryChanges(const Diagnosed& found) {
    constexpr size_t kMostRuns = 8;
    constexpr size_t kMostControls = 3;
    std::vector<TrialRun> trial;
    std::vector<const RowRuns*> racing;
    std::vector<RowRuns*> tried;
    const auto rules_of = [&](const RowRuns& row) {
      RowRules rules = row.planned.rules;
      if (rules.kind == RowRules::kBadLink && !found.changes.protects_membership)
        rules.kind = RowRules::kHarsh;
      return rules;
    };
    // A row with excused findings needs a trial to decide whether they count, and so is tried even
    // beyond the limit. That is not needed if another row already makes the exit status 1.
    const bool fails_anyway =
        std::ranges::any_of(results_.clusters.table.rows, [&](const FailureRow& one) {
          return one.always_fails() && !rows_[static_cast<size_t>(one.number)].needs_trial();
        });
    for (const auto& [row, run] : found.runs) {
      if (trial.size() >= kMostRuns / 2 && (fails_anyway || !row->needs_trial())) continue;
      trial.push_back({run->plan, rules_of(*row)});
      tried.push_back(row);
      if (row->may_race) racing.push_back(row);
    }
    for (size_t i = 0; !racing.empty() && trial.size() < kMostRuns; ++i) {
      const RowRuns& row = *racing[i % racing.size()];
      const auto variation = static_cast<int64_t>(kMostRepeats + i / racing.size());
      trial.push_back({VariedPlanOf(row, variation), rules_of(row)});
    }
    std::vector<const RowRuns*> controls;
    for (const RowRuns& row : rows_) {
      const std::vector<ClusterStep>& steps = row.planned.steps;
      if (steps.size() == 1 && row.planned.boards.empty() && !row.kept.empty() &&
          (steps[0].verb == Verb::kKill || steps[0].is_partition()) &&
          IsListed(row.worst().row.severity, std::array{Severity::kOk, Severity::kDegraded}))
        controls.push_back(&row);
    }
    std::stable_partition(controls.begin(), controls.end(),
                          [](auto* row) { return row->all[0].longest_outage_ms > 0; });
    controls.resize(std::min(controls.size(), kMostControls));
    for (const RowRuns* const row : controls) trial.push_back({PlanOf(*row), {}, row->all.data()});
    progress_.BeginPhase(found.changes.id);
    progress_.Update(0, std::ssize(trial));
    const Remedy& remedy = results_.clusters.table.remedies.emplace_back(
        TryRemedy(found.changes, trial, builds_, settings_.limits));
    for (RowRuns* const row : tried) row->is_remedied |= remedy.helps();
  }

  const TableSettings& settings_;
  const UserFiles& files_;
  const Builds& builds_;
  CheckpointStore store_;
  FileNames names_;
  Progress progress_{stderr};
  std::vector<RowRuns> rows_;  // by number; those of other shards have no runs
  InOrder<std::string, Diagnosed> diagnosed_;
  std::set<std::string> subjects_;  // the subjects of all changes in `diagnosed_`
  TableResult end_ = {NewClusterRecord(files_.plan.seed, settings_.clause)};
  RecordedTarget& results_ = end_.results;
};

}  // namespace

ErrorOr<UserFiles> FilesOfTable(const ClusterPlan& plan, bool lacks_plan, const Builds& builds) {
  constexpr Nanos kWatchdogOfProxmox = 60 * kSecond;
  return UserFilesOf(PlannedRow{}.PlanOf(plan), builds).map([&](UserFiles files) {
    files.plan.allow = plan.allow;
    files.guesses_watchdog = lacks_plan && files.is_proxmox;
    if (files.guesses_watchdog) files.plan.watchdog = kWatchdogOfProxmox;
    return files;
  });
}

ErrorOr<TableResult> RunTable(const TableSettings& settings, const UserFiles& files,
                              const Builds& builds) {
  return TableRun(settings, files, builds).Run();
}

}  // namespace cluster
}  // namespace cmapsim
