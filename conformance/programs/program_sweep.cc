#include "conformance/programs/program_sweep.h"

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <thread>
#include <utility>

#include "conformance/programs/daemons/daemon_trials.h"
#include "conformance/programs/findings/reproduce.h"
#include "conformance/programs/judge_run.h"
#include "conformance/programs/judges/judge_further.h"
#include "conformance/programs/program_pairs.h"
#include "conformance/programs/reactions/judge_misread.h"
#include "conformance/programs/situations/final_state.h"
#include "conformance/programs/situations/signals.h"
#include "conformance/programs/situations/silence.h"
#include "conformance/programs/trials/alike.h"
#include "conformance/programs/trials/early_calls.h"
#include "conformance/programs/trials/repetitions.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/sweep/points.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline programs {
namespace {

constexpr size_t kNotTakenKept = 20;

// Trials with the same fault at different points. One runner takes them in order, so that the
// number of earlier hangs does not depend on other runners.
struct Group {
  size_t begin;
  size_t end;
};

std::vector<Group> GroupByFault(std::vector<Trial>& trials) {
  std::map<std::string, std::vector<Trial>> by_text;
  std::vector<std::string> order;
  for (Trial& trial : trials) {
    const std::string text = TroubleText(trial);
    auto& same = by_text[text];
    if (same.empty()) order.push_back(text);
    same.push_back(std::move(trial));
  }
  trials.clear();
  std::vector<Group> groups;
  for (const std::string& text : order) {
    const size_t begin = trials.size();
    for (Trial& trial : by_text[text]) trials.push_back(std::move(trial));
    groups.push_back({begin, trials.size()});
  }
  return groups;
}

class Sweep {
 public:
  Sweep(const std::vector<ProgramRunner*>& runners, const ProgramSweepOptions& options,
        const SweepProgress& progress)
      : runners_(runners), options_(options), progress_(progress) {}

  ErrorOr<ProgramSweepReport> Run(const Plan& plan) {
    auto baseline = MakeBaseline(plan, *runners_.front(), options_.baseline);
    if (!baseline) return Error(baseline.error());
    report_.baseline = std::move(*baseline);
    judge_.emplace(report_.baseline);
    further_.emplace(report_.baseline);
    if (!report_.baseline.run.wrote.empty() && runners_.size() > 1) {
      runners_.resize(1);
      report_.baseline.told.emplace_back("it writes files, so that its runs come one at a time");
    }
    const auto counts = CountOccurrences(report_.baseline, *runners_.front());
    if (!counts) return Error(counts.error());
    trials_ = options_.trials;
    if (trials_.empty()) trials_ = TrialsOf(report_.baseline, *counts, options_.unfair);
    if (options_.trials.empty() && !report_.baseline.daemon) {
      AddRepetitions(report_.baseline, trials_);
      AddChanges(report_.baseline, trials_);
      AddLostSignals(report_.baseline, trials_);
      AddSilence(report_.baseline, trials_);
    }
    const int64_t alike = AlikePoints(report_.baseline.run.trace, *counts).count();
    if (alike > 0 && options_.trials.empty()) {
      report_.baseline.told.push_back("it does the same again and again: " + std::to_string(alike) +
                                      " points are like others before them, and are left out");
    }
    if (const auto early = EarlyCallsIn(report_.baseline.run.trace);
        early && options_.trials.empty()) {
      report_.baseline.told.push_back("it makes " + std::to_string(early->count) +
                                      " calls before its first of libcmap, as interpreters do: "
                                      "faults of the machine strike from there on");
    }
    if (const std::string none = ChooseTrials(); !none.empty()) return Error(none);
    if (report_.baseline.daemon && options_.bounded && options_.trials.empty()) Afford();
    groups_ = GroupByFault(trials_);
    CountTrials();
    if (report_.baseline.waits) {
      causes_.Add(0, {FindingKind::kNoEnd, "it goes on after SIGTERM, without any fault", {}},
                  report_.baseline.run, {});
    }
    std::string wrong = report_.baseline.daemon ? "" : JudgeShownValues(report_.baseline);
    if (!wrong.empty()) {
      causes_.Add(0, {FindingKind::kWrongAnswer, std::move(wrong), {}, "shown"},
                  report_.baseline.run, {});
    }
    if (options_.pairs) {
      pairs_.emplace(report_.baseline,
                     PairOptions{options_.unfair, options_.most_hangs, options_.faults});
    }
    RunAll();
    RunFurther();
    report_.counts.points_taken = PointsOf(false);
    if (pairs_ && !failed_) RunPairs();
    Reproducer reproducer(*runners_.front(), options_.baseline, plan);
    const auto confirm = [&](ProgramCause& cause) {
      reproducer.Confirm(report_.baseline, cause, !failed_);
    };
    std::vector<ProgramCause> causes = causes_.Take();
    std::for_each(causes.begin(), causes.end(), confirm);
    Tell(std::move(causes));
    if (pairs_) {
      Tell(pairs_->Take(confirm));
      report_.pairs = pairs_->counts();
    }
    return std::move(report_);
  }

 private:
  // Adds the causes to the report, the worst first. Causes of one kind keep their order, so that
  // single faults come before pairs.
  void Tell(std::vector<ProgramCause> causes) {
    for (ProgramCause& cause : causes) {
      if (cause.finding.library.empty() && !cause.repeated) {
        report_.baseline.told.push_back(NotRepeated(cause));
        continue;
      }
      (cause.finding.library.empty() ? report_.causes : report_.of_libraries)
          .push_back(std::move(cause));
    }
    for (auto* const told : {&report_.causes, &report_.of_libraries}) {
      std::stable_sort(told->begin(), told->end(), [](const auto& a, const auto& b) {
        return a.finding.kind < b.finding.kind;
      });
    }
  }

  void RunPairs() {
    pairs_->Prepare();
    state_.total += pairs_->counts().faults;
    const auto done = pairs_->Run(runners_, [this](bool struck, std::optional<FindingKind> fresh) {
      ++state_.done;
      if (struck) ++state_.struck;
      if (fresh) {
        ++state_.findings[*fresh];
        state_.last_new = state_.done;
      }
      if (!progress_(state_)) report_.stopped = failed_ = true;
      return !failed_;
    });
    if (!done) report_.trouble = done.error();
    if (!report_.trouble.empty()) failed_ = true;
  }

  // Keeps the trials that match, and of these the ones of this shard. If none matches, returns a
  // message with the existing faults.
  std::string ChooseTrials() {
    std::set<std::string> texts;
    std::erase_if(trials_, [&](const Trial& trial) {
      const std::string text = TroubleText(trial);
      texts.insert(text);
      return options_.faults && !options_.faults->Matches(text);
    });
    if (trials_.empty() && options_.faults) {
      std::string known;
      for (const std::string& text : texts) known += (known.empty() ? "" : ", ") + text;
      return "no fault that can strike it matches; expected one of " + known;
    }
    size_t index = 0;
    const auto shards = static_cast<size_t>(options_.shards);
    std::erase_if(trials_, [&](const Trial& /*trial*/) {
      return index++ % shards != static_cast<size_t>(options_.shard);
    });
    return {};
  }

  void Afford() {
    const size_t left_out = KeepAffordable(report_.baseline, trials_);
    if (left_out == 0) return;
    report_.baseline.told.push_back(
        "its runs are long, so " + std::to_string(left_out) + " of " +
        std::to_string(left_out + trials_.size()) +
        " faults are left out; --faults and --shard choose others, and --for takes all");
  }

  // Counts the points of all trials, or only of those that ran.
  [[nodiscard]] int64_t PointsOf(bool all) const {
    std::vector<Fault> faults;
    int64_t points = 0;
    for (size_t i = 0; i < trials_.size(); ++i) {
      if (!all && !done_[i]) continue;
      const Trial& trial = trials_[i];
      faults.insert(faults.end(), trial.faults.begin(), trial.faults.end());
      if (trial.faults.empty()) ++points;
    }
    return points + CountPoints(faults);
  }

  void CountTrials() {
    done_.resize(trials_.size());
    report_.counts.points = PointsOf(true);
    report_.counts.faults = state_.total = static_cast<int64_t>(trials_.size());
  }

  // Asks a program that went on after trouble for one further reaction, unless it is already known
  // that it gives none.
  void RunFurther() {
    if (failed_ || !options_.trials.empty()) return;
    if (state_.findings.count(FindingKind::kStopped) != 0 ||
        state_.findings.count(FindingKind::kNoRecovery) != 0) {
      return;
    }
    const size_t begin = trials_.size();
    for (Trial& trial : further_->Take()) trials_.push_back(std::move(trial));
    if (trials_.size() == begin) return;
    groups_ = {};
    for (size_t at = begin; at < trials_.size(); ++at) groups_.push_back({at, at + 1});
    next_ = 0;
    CountTrials();
    RunAll();
  }

  void RunAll() {
    std::vector<std::thread> threads;
    for (size_t i = 1; i < runners_.size(); ++i) {
      threads.emplace_back([this, i] { Work(*runners_[i]); });
    }
    Work(*runners_.front());
    for (std::thread& thread : threads) thread.join();
  }

  void Work(ProgramRunner& runner) {
    for (size_t i = next_++; i < groups_.size() && !failed_; i = next_++) {
      int64_t hangs = 0;
      for (size_t at = groups_[i].begin; at < groups_[i].end && !failed_; ++at) {
        if (hangs >= options_.most_hangs) {
          LeaveOut();
        } else {
          hangs += Try(at, runner) ? 1 : 0;
        }
      }
    }
  }

  void LeaveOut() {
    const std::lock_guard<std::mutex> lock(mutex_);
    ++report_.counts.left_out;
  }

  // Returns whether the program hung or reached a bound. Such runs take much time.
  bool Try(size_t index, ProgramRunner& runner) {
    const Trial& trial = trials_[index];
    Plan plan = PlanOf(report_.baseline, trial);
    const size_t faults = plan.faults.size();
    // The virtual host counts the points of service faults only in a run with a fault.
    if (pairs_ && faults == 0) plan.faults.push_back(NoFault());
    const auto run = runner.Run(plan);
    if (!run) {
      const std::lock_guard<std::mutex> lock(mutex_);
      report_.trouble = run.error();
      failed_ = true;
      return false;
    }
    const bool struck = NeverStruck(run->trace, faults).empty();
    const auto finding = judge_->Find(trial, *run, runner);
    const bool daemon = report_.baseline.daemon.has_value();
    const bool further = !daemon && IsFurther(report_.baseline, trial);
    if (struck && !finding && !further && !daemon) further_->Add(index, trial, *run);
    if (pairs_ && struck && !further && Repetitions(trial) == 0) {
      pairs_->AddFirst(index, trial, *run);
    }
    if (pairs_ && finding) pairs_->AddFinding(*finding, *run, trial);
    const std::lock_guard<std::mutex> lock(mutex_);
    ++report_.counts.runs;
    done_[index] = true;
    if (struck) {
      ++report_.counts.taken;
    } else if (report_.not_taken.size() < kNotTakenKept) {
      report_.not_taken.push_back(TroubleText(trial) +
                                  " nth=" + std::to_string(plan.faults.back().nth));
    }
    if (finding) Take(index, *finding, *run);
    state_.done = report_.counts.runs + report_.counts.left_out;
    state_.struck = report_.counts.taken;
    if (!progress_(state_)) report_.stopped = failed_ = true;
    const auto ending = ParseEnding(run->ending);
    return ending == EndingKind::kHang || ending == EndingKind::kLimit ||
           (daemon && ending == EndingKind::kLivelock);
  }

  void Take(size_t index, const ProgramFinding& finding, const ProgramOutcome& run) {
    causes_.Add(index, finding, run, trials_[index]);
    if (!finding.library.empty()) return;
    if (!met_.insert(CauseKey(finding, run, trials_[index])).second) return;
    ++state_.findings[finding.kind];
    state_.last_new = report_.counts.runs;
  }

  std::vector<ProgramRunner*> runners_;
  const ProgramSweepOptions& options_;
  const SweepProgress& progress_;
  std::vector<Trial> trials_;
  std::vector<Group> groups_;
  std::vector<bool> done_;  // by trial; belongs to `mutex_` while runners work
  std::atomic<size_t> next_ = 0;
  std::atomic<bool> failed_ = false;
  std::mutex mutex_;  // guards all below
  ProgramSweepReport report_;
  CauseTable causes_;
  std::set<std::string> met_;  // keys of causes
  SweepState state_;
  std::optional<RunJudge> judge_;
  std::optional<FurtherTrials> further_;
  std::optional<PairSweep> pairs_;
};

}  // namespace

ErrorOr<ProgramSweepReport> SweepProgram(const Plan& plan,
                                         const std::vector<ProgramRunner*>& runners,
                                         const ProgramSweepOptions& options,
                                         const SweepProgress& progress) {
  return Sweep(runners, options, progress).Run(plan);
}

}  // namespace cmapsim::programs
