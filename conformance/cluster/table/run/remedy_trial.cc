#include "conformance/cluster/table/run/remedy_trial.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <iterator>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/run/in_processes.h"
#include "conformance/cluster/run/node_configuration.h"
#include "conformance/cluster/run/pacemaker_setup.h"
#include "conformance/cluster/table/failure_table.h"
#include "sim/core/lists.h"
#include "sim/world/files/writable.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// What the remedy costs in this row: a worse verdict or a longer outage. Empty: nothing.
std::string CostOfRemedyIn(const FailureRow& now, const FailureRow& before) {
  if (now.severity > before.severity)
    return "the verdict for \"" + before.failure() + "\" worsens to " + now.verdict();
  const Nanos more = (now.longest_outage_ms - before.longest_outage_ms) * kMillisecond;
  if (now.outage_lasts || before.outage_lasts || more < kSecond) return {};
  return "the outage is " + FormatTenths(more) + " longer if " + before.failure();
}

std::string WhyNotJudged(const ClusterTrace& trace, const FailureRow& row) {
  const std::vector<ClauseResult> results = ResultsOfClauses(trace, "*");
  const auto skipped = std::ranges::find(results, Verdict::kSkipped, &ClauseResult::verdict);
  return skipped == results.end() ? row.course : skipped->why;
}

struct RemedyTrial {
  int64_t runs = 0;
  int64_t failing_runs = 0;
  int64_t unjudged_runs = 0;
  std::string why_unjudged = {};  // of the first such run
  bool stops_corosync = false;
  std::vector<std::string> verdicts = {};  // of the failing runs
  std::string course = {};                 // of the first failing run
  std::vector<std::string> costs = {};
  std::optional<Changes> next = {};  // the changes for another cause that a run shows

  // `applied`: the ids of the remedies that `files` have.
  void AddRun(const TrialRun& run, const ClusterTrace& trace, const UserFiles& files,
              const std::vector<std::string>& applied) {
    const FailureRow row = RowOfFailure(applied.front(), trace, "*", run.rules);
    const bool fails = run.Fails(row.severity, trace);
    if (run.control != nullptr && !fails && row.severity != Severity::kNotJudged) {
      if (std::string cost = CostOfRemedyIn(row, *run.control); !cost.empty())
        costs.push_back(cost);
      return;
    }
    ++runs;
    if (row.severity == Severity::kNotJudged) {
      if (unjudged_runs++ == 0) why_unjudged = WhyNotJudged(trace, row);
      stops_corosync |=
          trace.First(EventKind::kFormed) == nullptr && trace.First(EventKind::kEnd) != nullptr;
      return;
    }
    bool persists = false;
    for (Changes& cause : DiagnoseRun(files, run.plan, trace, run.rules.must_serve,
                                      next ? next->subjects : std::set<std::string>())) {
      persists |= IsListed(cause.id, applied);
      const bool covers_more = !next || (cause.id == next->id && !cause.subjects.empty());
      if (covers_more && !IsListed(cause.id, applied) && fails) next = std::move(cause);
    }
    if (row.severity == Severity::kDegraded && !fails)
      AddIfNew("the cluster is still degraded", costs);
    if (!persists && !fails) return;
    if (failing_runs++ == 0) course = row.course;
    AddIfNew(fails ? row.verdict() : "the same problem", verdicts);
  }
};

// Makes the runs, whose plans have the changed files. `given` is a plan with the user's original
// files, so that causes name those files and not the copies.
ErrorOr<RemedyTrial> RunTrial(const std::vector<TrialRun>& runs, const ClusterPlan& given,
                              const std::vector<std::string>& applied, const Builds& builds,
                              const SearchLimits& limits) {
  auto files = UserFilesOf(runs.front().plan, builds);
  if (!files) return Error(files.error());
  files->plan.cib = given.cib;
  files->plan.configuration = given.configuration;
  CheckpointStore store;
  const auto work = [&](int64_t i) {
    const auto place = runs.size() > 2 ? std::optional(0) : std::nullopt;
    const auto run =
        RunCluster(runs[static_cast<size_t>(i)].plan, builds, {.start = {&store, place}});
    return run ? FormatClusterTrace(run->trace) : run.error();
  };
  RemedyTrial trial;
  std::string problem = "the search was stopped";
  size_t taken = 0;
  const auto take = [&](int64_t, const std::string& result) {
    const auto trace = ParseClusterTrace(result);
    if (trace) {
      trial.AddRun(runs[taken++], *trace, *files, applied);
    } else {
      problem = result;
    }
    return trace && !limits.Stops();
  };
  const auto done = InProcesses(limits.Stops() ? 0 : std::ssize(runs), limits.jobs, work, take);
  if (taken < runs.size()) return Error(done ? problem : done.error());
  return trial;
}

void AddSecondRemedy(const Remedy& second, Remedy& remedy) {
  remedy.cause += "; you also need " + second.id + ": " + second.cause;
  for (const auto list : {&Remedy::pcs, &Remedy::crm, &Remedy::lines})
    std::ranges::copy(second.*list, std::back_inserter(remedy.*list));
}

Remedy WithOutcome(Remedy remedy, const RemedyTrial& trial) {
  const std::string unjudged =
      fmt::format("{} of {} with the change could not be judged: {}", trial.unjudged_runs,
                  Count(trial.runs, "run"), trial.why_unjudged);
  if (trial.stops_corosync || trial.failing_runs == trial.runs)
    remedy.pcs = remedy.crm = remedy.lines = {};
  if (trial.unjudged_runs > 0 && trial.failing_runs == 0) {
    remedy.outcome = unjudged;
    return remedy;
  }
  remedy.runs = trial.runs;
  remedy.failing_runs = trial.failing_runs;
  const std::string symptom(std::ranges::find(RemedyRows(), remedy.id, &RemedyRow::id)->symptom);
  remedy.outcome =
      fmt::format("{} in {} of {}", trial.verdicts.empty() ? symptom : Few(trial.verdicts, 3),
                  remedy.failing_runs, Count(remedy.runs, "run"));
  if (!trial.course.empty()) remedy.outcome += " (" + trial.course + ")";
  if (trial.unjudged_runs > 0) remedy.outcome += "; " + unjudged;
  if (!trial.costs.empty()) remedy.outcome += "; " + Few(trial.costs, 3);
  return remedy;
}

}  // namespace

bool TrialRun::Fails(Severity severity, const ClusterTrace& trace) const {
  if (severity == Severity::kNotJudged) return false;
  const bool was_sound = control != nullptr && control->severity == Severity::kOk;
  return severity >= (was_sound ? Severity::kDegraded : Severity::kDown) ||
         (rules.kind == RowRules::kBadLink && IsDisturbed(trace));
}

ErrorOr<UserFiles> UserFilesOf(const ClusterPlan& plan, const Builds& builds) {
  return ConfigurationFor(plan, builds).and_then([&](const std::string& configuration) {
    return ReadUserFiles(plan, configuration);
  });
}

std::vector<Changes> DiagnoseRun(const UserFiles& files, const ClusterPlan& plan,
                                 const ClusterTrace& trace, bool must_serve,
                                 const std::set<std::string>& subjects) {
  std::vector<Changes> found = Diagnose(files, plan, trace, subjects);
  return found.empty() && must_serve ? Diagnose(files, plan, UpToLastStep(trace), subjects) : found;
}

Remedy TryRemedy(const Changes& changes, const std::vector<TrialRun>& runs, const Builds& builds,
                 SearchLimits limits) {
  Remedy remedy = changes.AsRemedy();
  const auto untried = [&](const std::string& why) {
    remedy.outcome = why;
    return remedy;
  };
  if (!WritableDirectories().empty())
    return untried("a trial run would modify the --writable directories");
  std::vector<TrialRun> changed = runs;
  std::deque<ChangedFiles> files;
  std::vector<std::string> applied;
  for (Changes next = changes;; AddSecondRemedy(next.AsRemedy(), remedy)) {
    if (const std::string why = next.WhyNotTried(); !why.empty()) return untried(why);
    applied.push_back(next.id);
    files.emplace_back(next, changed.front().plan);
    for (TrialRun& run : changed) {
      auto plan = files.back().AppliedTo(run.plan);
      if (!plan) return untried(plan.error());
      run.plan = std::move(*plan);
    }
    if (const auto installed = CheckPackages(changed.front().plan); !installed)
      return untried(installed.error());
    const auto trial = RunTrial(changed, runs.front().plan, applied, builds, limits);
    if (!trial) return untried(trial.error());
    if (trial->failing_runs == 0 || !trial->next) return WithOutcome(remedy, *trial);
    next = *trial->next;
  }
}

}  // namespace cluster
}  // namespace cmapsim
