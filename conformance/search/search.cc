#include "conformance/search/search.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>

#include "conformance/generate/cases.h"
#include "conformance/search/case_budget.h"
#include "conformance/search/judged_case.h"
#include "conformance/targets/jobs.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace search {
namespace {

// Live cases take long, so threads take them one at a time.
constexpr int64_t kCasesPerRun = 64;
constexpr int64_t kLiveCasesPerRun = 1;
// The cases in a job's first turn. Enumerated ones are many, and short.
constexpr int64_t kFirstTurn = 1;
constexpr int64_t kFirstEnumeratedTurn = 16;

// Some consecutive cases of one job.
struct CaseRun {
  size_t job = 0;
  int64_t first = 0;
  int64_t count = 0;
};

class Searcher {
 public:
  Searcher(std::vector<SearchJob>& jobs, const CaseOptions& options,
           const ObservationJudge& observation_judge, const FindingFn& on_finding)
      : jobs_(jobs),
        options_(options),
        observation_judge_(observation_judge),
        on_finding_(on_finding) {
    for (const SearchJob& job : jobs) total_ += job.cases;
    // The jobs take turns, so that each kind of defect shows early. Each turn is as long as all
    // earlier ones together.
    for (int64_t round = 0, planned = 0; planned < total_; ++round) {
      for (size_t job = 0; job < jobs.size(); ++job) {
        const int64_t end = (jobs[job].enumeration ? kFirstEnumeratedTurn : kFirstTurn) << round;
        const int64_t first = round == 0 ? 0 : end / 2;
        const int64_t count = std::min(end, jobs[job].cases) - first;
        if (count <= 0) continue;
        turns_.push_back({job, first, count});
        first_runs_.push_back(first_runs_.back() + (count + length_ - 1) / length_);
        planned += count;
      }
    }
  }

  ErrorOr<void> Run(const std::vector<std::unique_ptr<Target>>& targets) {
    return RunInOrder(
        static_cast<size_t>(first_runs_.back()), targets.size(),
        [&](size_t thread, size_t number) { return RunCases(*targets[thread], RunOf(number)); },
        [this](size_t number, Finished done) {
          Merge(RunOf(number), std::move(done));
          return !options_.has_enough();
        });
  }

 private:
  struct Finished {
    int64_t cases = 0;  // that were run
    Tally tally;
    Cost cost;
    std::string unprepared;
  };

  [[nodiscard]] CaseRun RunOf(size_t number) const {
    const auto at = std::ranges::upper_bound(first_runs_, static_cast<int64_t>(number)) - 1;
    const CaseRun& turn = turns_[static_cast<size_t>(at - first_runs_.begin())];
    const int64_t first = (static_cast<int64_t>(number) - *at) * length_;
    return {turn.job, turn.first + first, std::min(length_, turn.count - first)};
  }

  // Runs the shard's cases of `run`.
  ErrorOr<Finished> RunCases(Target& target, const CaseRun& run) {
    const SearchJob& job = jobs_[run.job];
    // Simulated runs are traced at the host level, which shows the judge what the client left open.
    const TraceLevel level = options_.generate.live ? TraceLevel::kApi : TraceLevel::kHost;
    Finished done;
    const int64_t end = run.first + run.count;
    if (IsLeftOut(run)) return done;
    for (int64_t i = options_.shard.From(job.first + run.first) - job.first; i < end;
         i += options_.shard.total) {
      const int64_t number = job.IndexOf(i);
      if (options_.interrupted()) return Error(std::string(kInterrupted));
      const Plan plan = CaseOfJob(job, options_, number);
      const auto ran = RunCase(target, plan, level, options_, observation_judge_);
      const auto about_case = [&](const std::string& text) {
        return job.property->name + ", case " + std::to_string(number) + ": " + text;
      };
      if (!ran) return Error(about_case(ran.error()));
      const std::vector<const Step*> steps = StepsById(plan);
      std::vector<const Observation*> findings;
      for (const Observation& seen : ran->observations) {
        const auto step = static_cast<size_t>(seen.step);
        const Step* judged = step < steps.size() ? steps[step] : nullptr;
        if (done.tally.Add(number, seen, observation_judge_, judged)) findings.push_back(&seen);
      }
      done.tally.NoteCause(findings);
      if (options_.generate.live) done.tally.SaveTraceOfFailingCase(number, ran->trace);
      if (ran->unprepared.empty()) {
        ++done.cases;
      } else {
        done.unprepared = about_case(ran->unprepared);
      }
      const bool recorded = EndedAsRecorded(ran->observations, ran->trace);
      done.cost.Add(ran->trace, ran->lost_daemons, options_.generate, recorded);
      if (done.cost.EndsRun()) break;
    }
    return done;
  }

  // Tells whether an expectation records this ending. The genuine library crashes if a client
  // passes NULL, for example. A crash under a fault counts too: it must not keep the check from
  // other faults and functions, which may hide another defect or need an entry.
  [[nodiscard]] bool EndedAsRecorded(const std::vector<Observation>& observations,
                                     std::string_view trace) const {
    const auto ending = EndingOf(trace);
    return ending && std::any_of(observations.begin(), observations.end(), [&](const auto& seen) {
             // The fault's effect is "crash in the call", or "crash" for a later call.
             if (!seen.suspects.empty() && seen.suspects[0].outcome.starts_with("crash"))
               return true;
             return ExpectedForm(seen.outcome) == ExpectedForm(ending->words) &&
                    observation_judge_.expectations().Accepts(seen.clause, seen.situation,
                                                              seen.outcome);
           });
  }

  [[nodiscard]] bool IsLeftOut(const CaseRun& run) {
    const std::lock_guard lock(mutex_);
    return IsSpent(run);
  }

  // Tells whether the budget leaves this run out. A job's first turns are shorter than a full run,
  // so their costs are added up: a hang or a few crashes end them all, as they end a full run.
  [[nodiscard]] bool IsSpent(const CaseRun& run) {
    return budget_.IsSpent(run.job) || (run.first < length_ && early_costs_[run.job].EndsRun());
  }

  void Merge(const CaseRun& run, Finished done) {
    const std::lock_guard lock(mutex_);
    // A thread may have run these cases before the budget was spent. They are dropped then, so that
    // the result does not depend on the timing of threads.
    if (!IsSpent(run)) {
      early_costs_[run.job].hangs += done.cost.hangs;
      early_costs_[run.job].deaths += done.cost.deaths;
      budget_.Spend(run.job, done.cost);
      SearchJob& job = jobs_[run.job];
      job.cases_run += done.cases;
      if (job.unprepared.empty()) job.unprepared = std::move(done.unprepared);
      job.lost_daemons += done.cost.lost_daemons;
      for (const std::string_view clause : job.tally.Merge(std::move(done.tally))) {
        budget_.NoteFinding();
        on_finding_(job, clause);
      }
    }
    done_ += run.count;
    if (options_.progress) options_.progress(done_, total_);
  }

  std::vector<SearchJob>& jobs_;
  const CaseOptions& options_;
  const ObservationJudge& observation_judge_;
  const FindingFn& on_finding_;
  const int64_t length_ = options_.generate.live ? kLiveCasesPerRun : kCasesPerRun;
  std::vector<CaseRun> turns_;
  std::vector<int64_t> first_runs_ = {0};  // the number of each turn's first run, and of all runs
  int64_t total_ = 0;

  std::mutex mutex_;                       // guards all below
  Budget budget_{options_.generate.live};  // of the runs that were merged
  std::map<size_t, Cost> early_costs_;     // by job
  int64_t done_ = 0;
};

}  // namespace

Plan CaseOfJob(const SearchJob& job, const CaseOptions& options, int64_t index) {
  if (job.enumeration) return job.enumeration->CaseOf(index);
  return GenerateCase(*job.property, options.generate, options.seed, index, job.Spread());
}

ErrorOr<void> RunSearch(std::vector<SearchJob>& jobs,
                        const std::vector<std::unique_ptr<Target>>& targets,
                        const CaseOptions& options, const ObservationJudge& observation_judge,
                        const FindingFn& on_finding) {
  return Searcher(jobs, options, observation_judge, on_finding).Run(targets);
}

}  // namespace search
}  // namespace cmapsim
