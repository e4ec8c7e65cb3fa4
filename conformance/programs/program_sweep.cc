#include "conformance/programs/program_sweep.h"

#include <cstddef>
#include <mutex>
#include <set>
#include <utility>

#include "conformance/programs/daemons/sample.h"
#include "conformance/programs/findings/reproduce.h"
#include "conformance/programs/judge_run.h"
#include "conformance/programs/judges/judge_further.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/situations/bursts.h"
#include "conformance/programs/situations/final_state.h"
#include "conformance/programs/situations/service_gone.h"
#include "conformance/programs/situations/signals.h"
#include "conformance/programs/situations/silence.h"
#include "conformance/programs/trials/points_worth.h"
#include "conformance/programs/trials/processes.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/sweep/points.h"
#include "sim/core/words.h"
#include "sim/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Returns the parts of a run that distinguish causes, as if only the `nth` fault had struck.
ProgramOutcome StruckAt(const ProgramOutcome& run, size_t nth) {
  ProgramOutcome one;
  one.where = run.where;
  if (nth < run.struck.size()) one.struck.push_back(run.struck[nth]);
  return one;
}

class ProgramSubject : public SweepSubject {
 public:
  ProgramSubject(Baseline baseline, const std::vector<ProgramRunner*>& runners,
                 const ProgramSweepOptions& options, const SweepProgress& progress)
      : baseline_(std::move(baseline)), runners_(runners), options_(options), progress_(progress) {}

  ErrorOr<ProgramSweepReport> Run(const Plan& plan) {
    const auto chosen = ChooseTrials();
    if (!chosen) return Error(chosen.error());
    JudgeBaseline();
    Sweeper sweeper(*this, runners_.size(), options_.most_hangs);
    std::vector<Trial> trials;  // of each cause, the first run in this order is told
    for (const std::vector<size_t>& group : sweeper.GroupsOf(*chosen)) {
      for (const size_t i : group) trials.push_back((*chosen)[i]);
    }
    sweeper.StrikeEach(trials);
    // A program that went on after trouble is asked for one further reaction, unless it is already
    // known that it gives none.
    if (!sweeper.swept().ended() && options_.trials.empty() &&
        !state_.findings.contains(FindingKind::kStopped) &&
        !state_.findings.contains(FindingKind::kNoRecovery)) {
      sweeper.StrikeEach(further_.Take());
    }
    if (options_.pairs) {
      sweeper.CountPairs();
      sweeper.StrikePairs();
    }
    return Report(sweeper.swept(), plan);
  }

  [[nodiscard]] std::string TextOf(const Trial& trial) const override { return TroubleText(trial); }

  bool GoesOn(const Swept& swept) override {
    const std::lock_guard lock(mutex_);
    state_.done = swept.singles.runs + swept.singles.left_out + swept.pairs.runs;
    state_.total = swept.singles.faults + swept.pairs.faults;
    state_.struck = swept.singles.taken + swept.pairs.taken;
    return progress_(state_);
  }

  ErrorOr<TrialResult> Try(const Trial& trial, const SweepTurn& turn) override {
    ProgramRunner& runner = *runners_[turn.job];
    Plan plan = PlanOf(baseline_, trial);
    const size_t faults = plan.faults.size();
    // The points of service faults are counted only in a run with a fault.
    if (options_.pairs && faults == 0) plan.faults.push_back(NoFault());
    const auto run = runner.Run(plan);
    if (!run) return Error(run.error());
    const auto finding = judge_.Find(trial, *run, runner);
    const bool further = !turn.is_pair && !baseline_.daemon && IsFurther(baseline_, trial);
    const auto ending = run->ending.kind;
    const bool spins = baseline_.daemon && !turn.is_pair && ending == EndingKind::kLivelock;
    TrialResult tried;
    tried.costly =
        !further && (ending == EndingKind::kHang || ending == EndingKind::kLimit || spins);
    if (!NeverStruck(run->trace, faults).empty()) {
      tried.not_taken = TroubleText(trial) + " nth=" + std::to_string(plan.faults.back().nth);
    } else if (!turn.is_pair && !further) {
      if (!finding && !baseline_.daemon) further_.Add(turn.order, trial, *run);
      if (options_.pairs && Repetitions(trial) == 0) AddSeconds(trial, *run, tried);
    }
    if (!finding) return tried;
    const std::lock_guard lock(mutex_);
    if (turn.is_pair && IsOfOne(*finding, *run, trial)) {
      tried.of_one = 1;
      return tried;
    }
    if (!turn.is_pair) alone_.insert(CauseKey(*finding, *run, trial));
    CauseTable& table = turn.is_pair ? of_pairs_ : of_singles_;
    if (table.Add(turn.order, *finding, *run, trial) && finding->library.empty()) {
      ++state_.findings[finding->kind];
      state_.last_new = state_.done + 1;
    }
    return tried;
  }

 private:
  // Returns all trials of the program, and tells which points it leaves out.
  std::vector<Trial> AllTrials(const Occurrences& counts) {
    std::vector<Trial> trials = TrialsOf(baseline_, counts, options_.unfair);
    if (!baseline_.daemon) {
      AddRepetitions(baseline_, trials);
      AddChanges(baseline_, trials);
      AddBursts(baseline_, trials);
      AddLostSignals(baseline_, trials);
      AddSilence(baseline_, trials);
      AddServiceGone(baseline_, trials);
    }
    if (const int64_t alike =
            AlikePoints(baseline_.run.trace, counts, baseline_.likeness).count()) {
      baseline_.told.push_back("it does the same again and again: " + std::to_string(alike) +
                               " points are like others before them, and are left out" +
                               (baseline_.daemon ? "" : "; --every-point takes all"));
    }
    if (const auto early = EarlyCallsIn(baseline_.run.trace)) {
      baseline_.told.push_back("it makes " + std::to_string(early->count) +
                               " calls before its first libcmap call, as interpreters do: host "
                               "faults are injected from there on");
    }
    return trials;
  }

  [[nodiscard]] std::vector<Trial> Matching(std::vector<Trial> trials) const {
    if (!options_.faults) return trials;
    std::erase_if(trials,
                  [this](auto& one) { return !options_.faults->Matches(TroubleText(one)); });
    return trials;
  }

  // Only then it matters from which places the calls come.
  [[nodiscard]] bool MayLeavePointsOut(const Occurrences& counts) const {
    return baseline_.daemon || !ClientsIn(baseline_.run.trace).empty() ||
           AlikePoints(baseline_.run.trace, counts, baseline_.likeness).count() > 0;
  }

  // Returns the trials that match, and of these the ones of this shard.
  ErrorOr<std::vector<Trial>> ChooseTrials() {
    const auto counts = CountOccurrences(baseline_, *runners_.front());
    if (!counts) return Error(counts.error());
    if (options_.trials.empty() && MayLeavePointsOut(*counts)) {
      auto places = runners_.front()->FindPlaces(PlanOf(baseline_.plan, {{NoFault()}, {}}));
      if (!places) return Error(places.error());
      baseline_.places = std::move(*places);
    }
    const std::vector<Trial> all = options_.trials.empty() ? AllTrials(*counts) : options_.trials;
    std::vector<Trial> trials = Matching(all);
    if (trials.empty() && options_.faults) {
      std::set<std::string> texts;
      for (const Trial& trial : all) texts.insert(TroubleText(trial));
      return Error("no fault that applies to it matches; expected one of " +
                   JoinWords(std::vector<std::string_view>(texts.begin(), texts.end())));
    }
    int32_t index = 0;
    std::erase_if(trials, [&](auto&) { return index++ % options_.shards != options_.shard; });
    if (!baseline_.daemon || !options_.bounded || !options_.trials.empty()) return trials;
    const Sample sample = KeepSample(baseline_, trials);
    sample_of_ = static_cast<int64_t>(sample.of);
    if (sample.of > 0) {
      baseline_.told.push_back("its runs are long, so it gets a sample of the faults, with " +
                               std::to_string(sample.met) + " of the " +
                               std::to_string(sample.places) +
                               " pairs of a kind of fault and a place in the program");
    }
    return trials;
  }

  // A program can be wrong without any fault.
  void JudgeBaseline() {
    if (baseline_.waits) {
      of_singles_.Add(0, {FindingKind::kNoEnd, "it survives SIGTERM, without any fault"},
                      baseline_.run, {});
    }
    if (baseline_.daemon) return;
    if (const auto wrong = JudgeShownValues(baseline_))
      of_singles_.Add(0, *wrong, baseline_.run, {});
  }

  void AddSeconds(const Trial& first, const ProgramOutcome& run, TrialResult& tried) const {
    const auto record = ReadRun(run.trace);
    const bool ends = run.ending.kind == EndingKind::kExit || run.ending == baseline_.run.ending;
    tried.ended_early = !ends || !record || !record->has_summary;
    if (tried.ended_early) return;
    Occurrences after;
    if (!first.faults.empty()) {
      after = record->at_strike;
      PassOver(first.faults.back(), after);
    }
    tried.seconds = [this, after, until = record->counts,
                     alike = AlikePoints(run.trace, record->counts, baseline_.likeness)] {
      return Matching(FaultTrialsOf(baseline_, after, until, alike, options_.unfair));
    };
  }

  [[nodiscard]] bool IsOfOne(const ProgramFinding& finding, const ProgramOutcome& run,
                             const Trial& trial) const {
    const auto is_alone = [&](const Trial& one, size_t nth) {
      return alone_.contains(CauseKey(finding, StruckAt(run, nth), one));
    };
    for (size_t i = 0; i < trial.faults.size(); ++i) {
      if (is_alone({{trial.faults[i]}, {}}, i)) return true;
    }
    return !trial.steps.empty() && is_alone({{}, trial.steps}, run.struck.size());
  }

  // Runs each cause once more, and makes it smaller. A pair may then need only one of its faults.
  // The worst causes come first, and of one kind single faults come before pairs.
  ProgramSweepReport Report(const Swept& swept, const Plan& plan) {
    ProgramSweepReport report = {swept, baseline_, {}, {}, sample_of_};

    for (CauseTable* const table : {&of_singles_, &of_pairs_}) {
      for (ProgramCause& cause : table->Take()) {
        // A defect of the libraries gets only a line, and no plan.
        const bool smaller =
            !swept.ended() && (table == &of_pairs_ || cause.finding.library.empty());
        Confirm(cause, baseline_, {*runners_.front(), options_.baseline, plan, smaller});
        if (table == &of_pairs_ &&
            !alone_.insert(CauseKey(cause.finding, cause.run, cause.trial)).second) {
          report.pairs.of_one += cause.runs;
        } else if (!cause.finding.library.empty()) {
          report.of_libraries.push_back(std::move(cause));
        } else if (cause.repeated) {
          report.causes.push_back(std::move(cause));
        } else {
          report.baseline.told.push_back(NotRepeated(cause));
        }
      }
    }
    SortByKind(report.causes);
    SortByKind(report.of_libraries);
    JoinCauses(report.causes, report.of_libraries);
    for (ProgramCause& cause : report.causes) {
      if (!swept.ended())
        PreferFaultInId(cause, baseline_, {*runners_.front(), options_.baseline, plan});
    }
    return report;
  }

  Baseline baseline_;
  std::vector<ProgramRunner*> runners_;
  const ProgramSweepOptions& options_;
  const SweepProgress& progress_;
  int64_t sample_of_ = 0;
  RunJudge judge_{baseline_};
  FurtherTrials further_{baseline_};
  std::mutex mutex_;  // guards all below
  CauseTable of_singles_;
  CauseTable of_pairs_;
  std::set<std::string> alone_;  // keys of causes that one fault shows alone
  SweepState state_;
};

}  // namespace

ErrorOr<ProgramSweepReport> SweepProgram(const Plan& plan,
                                         const std::vector<ProgramRunner*>& runners,
                                         const ProgramSweepOptions& options,
                                         const SweepProgress& progress) {
  auto baseline = MakeBaseline(plan, *runners.front(), options.baseline);
  if (!baseline) return Error(baseline.error());
  if (options.every_point) baseline->likeness = Likeness::kNone;
  // A daemon's sample thins out its loops over keys, and all turns of its main loop are too many.
  if (baseline->daemon) baseline->likeness = Likeness::kSameKeys;
  return ProgramSubject(std::move(*baseline), runners, options, progress).Run(plan);
}

}  // namespace programs
}  // namespace cmapsim
