#include "conformance/programs/program_sweep.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <mutex>
#include <set>
#include <utility>

#include "conformance/programs/findings/reproduce.h"
#include "conformance/programs/judges/judge_run.h"
#include "conformance/programs/runs/processes.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/situations/further_reaction.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/daemon_sample.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/moved_trials.h"
#include "conformance/programs/trials/skipped_points.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/programs/trials/uninjectable.h"
#include "conformance/sweep/points.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/occurrences.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Ranks put single faults first, then further trials, and then pairs. They stay below 2^53, so that
// a JSON reader that uses doubles keeps them exact.
constexpr size_t kRankOfFurther = size_t{1} << 31;
constexpr size_t kRankOfPairs = size_t{1} << 52;

// Returns the parts of a run that distinguish causes, as if only the `nth` fault had been injected.
ProgramOutcome WithOnlyInjection(const ProgramOutcome& run, size_t nth) {
  ProgramOutcome one;
  one.where = run.where;
  if (nth < run.injected.size()) one.injected.push_back(run.injected[nth]);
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
    if (is_first_shard()) {
      for (const ProgramFinding& finding : FindingsOfBaseline(baseline_))
        of_singles_.Add(0, finding, baseline_.run, {});
    }
    Sweeper sweeper(*this, runners_.size(), options_.most_hangs);
    std::vector<std::pair<size_t, Trial>>
        ranked;  // a cause's example is its run of the lowest rank
    size_t rank = 0;
    for (const std::vector<size_t>& group : sweeper.GroupsOf(*chosen)) {
      for (const size_t i : group) {
        if (options_.pairs || options_.shard.Has(static_cast<int64_t>(i)))
          ranked.emplace_back(rank, (*chosen)[i]);
        ++rank;
      }
    }
    // The most urgent trials run first. With pairs the order must stay, because the ranks of pairs
    // follow from the order of the runs.
    if (!options_.pairs)
      std::ranges::stable_sort(ranked, {}, [](const auto& one) { return UrgencyOf(one.second); });
    std::vector<Trial> trials;
    for (auto& [its_rank, trial] : ranked) {
      ranks_.push_back(its_rank);
      trials.push_back(std::move(trial));
    }
    points_of_whole_ = PointsOf(*chosen);
    sweeper.InjectEach(trials);
    if (again_ && !sweeper.swept().ended()) {
      trials = again_->MoveTrials(/*first_order=*/ranks_.size());
      for (size_t i = 0; i < trials.size(); ++i) ranks_.push_back(rank++);
      sweeper.InjectEach(trials);
    }
    // If the program survived a disturbance, test that it reacts to one further change, unless a
    // finding already shows that it stops reacting.
    share_.needs_further = !state_.findings.contains(FindingKind::kStopped) &&
                           !state_.findings.contains(FindingKind::kNoRecovery);
    if (!sweeper.swept().ended() && options_.again.empty() && share_.needs_further) {
      trials.clear();
      for (auto& [run, trial] : further_.Take()) {
        trials.push_back(std::move(trial));
        ranks_.push_back(kRankOfFurther + static_cast<size_t>(run.order));
        share_.further.push_back(std::move(run));
      }
      sweeper.InjectEach(trials);
    }
    if (options_.pairs) {
      sweeper.CountPairs();
      sweeper.InjectPairs();
    }
    return ConfirmAndReport(sweeper.swept(), plan);
  }

  [[nodiscard]] std::string TextOf(const Trial& trial) const override {
    return DisturbanceText(trial);
  }

  bool GoesOn(const SweepResult& swept) override {
    const std::lock_guard lock(mutex_);
    state_.done = swept.singles.runs + swept.singles.left_out + swept.pairs.runs;
    state_.total = swept.singles.faults + swept.pairs.faults;
    state_.injected = swept.singles.taken + swept.pairs.taken;
    return progress_(state_);
  }

  ErrorOr<TrialResult> Try(const Trial& trial, const RunPosition& turn) override {
    ProgramRunner& runner = *runners_[turn.job];
    Plan plan = PlanOf(baseline_, trial);
    const size_t faults = plan.faults.size();
    // Add a dummy fault, because service fault points are counted only in a run with a fault.
    if (options_.pairs && faults == 0) plan.faults.push_back(NoFault());
    // Run a degraded cluster afresh: its reload would lose the snapshot, and the runner would then
    // avoid the snapshot for all other runs.
    const std::string degradation(baseline_.real_corosync ? DegradationOf(trial) : "");
    const auto run = degradation.empty() ? runner.Run(plan) : runner.RunAfresh(plan);
    if (!run) return Error(run.error());
    const bool is_again = again_ && !turn.is_pair;
    const bool is_judged = !is_again || again_->IsJudged(turn.order, *run);
    const auto finding = is_judged ? judge_.Find(trial, *run, runner) : std::nullopt;
    const bool further = !turn.is_pair && !baseline_.daemon && IsFurtherTrial(baseline_, trial);
    const auto ending = run->ending.kind;
    const bool spins = baseline_.daemon && !turn.is_pair && ending == EndingKind::kLivelock;
    const size_t rank = turn.is_pair ? kRankOfPairs + turn.order : ranks_[turn.order];
    TrialResult tried;
    tried.costly =
        !further && (ending == EndingKind::kHang || ending == EndingKind::kLimit || spins);
    if (!MissedFaults(*run, faults).empty()) {
      const Fault& last = plan.faults.back();
      // A signal that was never injected is not reported, because a program may ignore the signal
      // for some time.
      if (!MayChangeNothing(last) && last.kind != FaultKind::kHostSignal)
        tried.not_taken = DisturbanceText(trial) + " nth=" + std::to_string(last.nth);
    } else if (!turn.is_pair && !further) {
      if (!finding && !baseline_.daemon) further_.Add(rank, trial, *run);
      // Add no second fault to these trials, because the judges recognise them by their exact form.
      const bool stays_single =
          Repetitions(trial) > 0 || IsOtherStart(trial) || IsSlowCallback(trial);
      if (options_.pairs && !stays_single && options_.shard.Has(static_cast<int64_t>(rank)))
        AddSecondFaults(trial, *run, tried);
    }
    if (is_again) {
      // A fault that has shifted may show a defect of the libraries instead.
      again_->NoteRun(turn.order, trial, *run, finding && finding->library.empty(),
                      std::exchange(tried.not_taken, {}));
    }
    if (!is_judged) return tried;
    const std::string_view why = finding ? "" : judge_.WhyNotJudged(trial, *run, runner);
    tried.not_judged = !why.empty();
    const std::lock_guard lock(mutex_);
    if (tried.not_judged) not_judged_.insert(why);
    if (!degradation.empty()) degraded_[degradation] = {plan, *run};
    if (!finding) return tried;
    if (turn.is_pair && IsFoundByOnePartAlone(*finding, *run, trial)) {
      tried.of_one = 1;
      return tried;
    }
    if (!turn.is_pair) {
      const std::string& key = *alone_.insert(CauseKey(*finding, *run, trial)).first;
      if (rank >= kRankOfFurther)
        share_.further[turn.order + share_.further.size() - ranks_.size()].cause = key;
    }
    CauseTable& table = turn.is_pair ? of_pairs_ : of_singles_;
    if (table.Add(rank, *finding, *run, trial) && finding->library.empty()) {
      ++state_.findings[finding->kind];
      state_.last_new = state_.done + 1;
    }
    return tried;
  }

 private:
  [[nodiscard]] bool is_first_shard() const { return options_.shard.index == 0; }

  // Returns the faults that a run has not injected. A trial may keep the run from a fault of the
  // user's plan, so that one counts only if the baseline run misses it too.
  [[nodiscard]] std::vector<size_t> MissedFaults(const ProgramOutcome& run, size_t faults) const {
    const std::vector<Fault>& given = baseline_.plan.faults;
    std::vector<size_t> missed = NeverInjected(run.trace, faults);
    std::erase_if(missed, [&](size_t i) {
      return i < given.size() &&
             (given[i].optional ||
              std::ranges::count(baseline_.run.injections(), i, &Injection::fault) > 0);
    });
    return missed;
  }

  // Returns all trials of the program, and tells which points it leaves out.
  std::vector<Trial> AllTrials(const Occurrences& counts) {
    std::vector<Trial> trials = TrialsOf(baseline_, counts, options_.unfair);
    std::ranges::move(TrialsOfSituations(baseline_), std::back_inserter(trials));
    if (!options_.faults && RemoveHostFaultsInTools(baseline_, trials) > 0) {
      baseline_.told.emplace_back(
          "only service faults are injected into the corosync tools that the program starts; use "
          "--faults='host.*' to inject host faults into them");
    }
    if (const int64_t alike =
            AlikePoints(baseline_.run.trace, counts, baseline_.likeness).count()) {
      baseline_.told.push_back(
          "the program repeats the same calls many times, so the sweep skips " +
          Count(alike, "repeated fault point") +
          (baseline_.daemon ? "" : "; --every-point tests them all"));
    }
    if (const auto early = EarlyCallsIn(baseline_.run.trace)) {
      baseline_.told.push_back("the program makes " + std::to_string(early->count) +
                               " C library calls before its first libcmap call, which is typical "
                               "of interpreters; no host faults are injected into these calls");
    }
    return trials;
  }

  [[nodiscard]] std::vector<Trial> TrialsMatchingGlob(std::vector<Trial> trials) const {
    if (!options_.faults) return trials;
    std::erase_if(trials,
                  [this](auto& one) { return !options_.faults->Matches(DisturbanceText(one)); });
    return trials;
  }

  // Says why the faults that the user has selected cannot all be injected. Empty: they can.
  [[nodiscard]] std::string WhySelectionIsUninjectable() const {
    const UninjectableFaults untested = UninjectableFaultsOf(baseline_.run);
    const auto is_matched = [this](const Fault& fault) {
      return options_.faults->Matches(FaultText(fault));
    };
    const auto needs_one = [&untested](const EarlierFinding& earlier) {
      return std::ranges::any_of(earlier.trial.faults,
                                 [&untested](const Fault& fault) { return untested.Has(fault); });
    };
    const bool is_named = options_.faults && std::ranges::any_of(untested.faults, is_matched);
    if (!is_named && std::ranges::none_of(options_.again, needs_one)) return {};
    return std::string(is_named ? "--faults" : "--again") +
           " selects faults that cannot be injected, because " + untested.reason;
  }

  // FindPlaces costs a run, and call sites matter only if points may be left out.
  [[nodiscard]] bool MayLeavePointsOut(const Occurrences& counts) const {
    return baseline_.daemon || !ClientsIn(baseline_.run.trace).empty() ||
           AlikePoints(baseline_.run.trace, counts, baseline_.likeness).count() > 0;
  }

  // Returns the trials of all shards.
  ErrorOr<std::vector<Trial>> ChooseTrials() {
    const auto counts = CountOccurrences(baseline_, *runners_.front());
    if (!counts) return Error(counts.error());
    if (MayLeavePointsOut(*counts)) {
      auto places = runners_.front()->FindPlaces(PlanOf(baseline_.plan, {{NoFault()}, {}}));
      if (!places) return Error(places.error());
      baseline_.places = std::move(*places);
    }
    std::vector<Trial> all = options_.again.empty() ? AllTrials(*counts) : std::vector<Trial>();
    for (const EarlierFinding& earlier : options_.again) all.push_back(earlier.trial);
    if (!options_.again.empty()) again_.emplace(options_.again, baseline_, *counts);
    std::vector<Trial> trials = TrialsMatchingGlob(all);
    if (trials.empty() && options_.faults) {
      if (std::string why = WhySelectionIsUninjectable(); !why.empty()) return Error(why);
      std::set<std::string> texts;
      for (const Trial& trial : all) texts.insert(DisturbanceText(trial));
      const std::vector<std::string_view> known(texts.begin(), texts.end());
      const auto near = NearestWord(options_.faults->text(), known);
      return Error("--faults matches no fault that applies to this program; " +
                   (near ? "did you mean " + Quoted(*near) + "? " : "") + "expected one of " +
                   JoinWords(known));
    }
    if (!baseline_.daemon || !options_.bounded || !options_.again.empty()) return trials;
    const Sample sample = KeepSample(baseline_, trials);
    if (sample.of > 0) {
      not_in_sample_ = static_cast<int64_t>(sample.of - trials.size());
      baseline_.told.push_back(
          "the runs are long, so only a sample of the faults is injected; the sample covers " +
          std::to_string(sample.met) + " of the " + std::to_string(sample.places) +
          " combinations of fault kind and call site");
    }
    return trials;
  }

  void AddSecondFaults(const Trial& first, const ProgramOutcome& run, TrialResult& tried) const {
    const auto record = ReadRun(run.trace);
    const bool ends = run.ending.kind == EndingKind::kExit || run.ending == baseline_.run.ending;
    tried.ended_early = !ends || !record || !record->has_summary;
    if (tried.ended_early) return;
    Occurrences after;
    if (!first.faults.empty()) {
      after = record->at_injection;
      PassOver(first.faults.back(), after);
    }
    tried.seconds = [this, after, until = record->counts,
                     alike = AlikePoints(run.trace, record->counts, baseline_.likeness),
                     others = OtherRequests(run.trace)] {
      return TrialsMatchingGlob(
          FaultTrialsOf(baseline_, after, until, alike, others, options_.unfair));
    };
  }

  [[nodiscard]] bool IsFoundByOnePartAlone(const ProgramFinding& finding, const ProgramOutcome& run,
                                           const Trial& trial) const {
    const auto is_alone = [&](const Trial& one, size_t nth) {
      return alone_.contains(CauseKey(finding, WithOnlyInjection(run, nth), one));
    };
    for (size_t i = 0; i < trial.faults.size(); ++i) {
      if (is_alone({{trial.faults[i]}, {}}, i)) return true;
    }
    return !trial.steps.empty() && is_alone({{}, trial.steps}, run.injected.size());
  }

  // Runs each cause once more, and makes it smaller. A pair may then need only one of its faults.
  ProgramSweepReport ConfirmAndReport(SweepResult swept, const Plan& plan) {
    if (again_) again_->CountMisses(swept.singles);
    if (options_.pairs && !is_first_shard()) {
      swept.singles = {.stopped = swept.singles.stopped, .not_taken = {}};
      of_singles_ = {};
      share_ = {};
    }
    std::vector<ProgramCause> confirmed;
    for (CauseTable* const table : {&of_singles_, &of_pairs_}) {
      for (ProgramCause& cause : table->Take()) {
        // Do not shrink a defect of the libraries, because the report gives it only a line and no
        // plan. Always shrink a pair, to find out whether one of its faults is enough.
        const bool smaller =
            !swept.ended() && (table == &of_pairs_ || cause.finding.library.empty());
        Confirm(cause, baseline_, {*runners_.front(), options_.baseline, plan, smaller});
        if (table == &of_pairs_) cause.shrunk_key = CauseKey(cause.finding, cause.run, cause.trial);
        if (alone_.contains(cause.shrunk_key)) {
          swept.pairs.of_one += cause.runs;
        } else {
          confirmed.push_back(std::move(cause));
        }
      }
    }
    if (options_.shard.total > 1) share_.causes = confirmed;
    ProgramSweepReport report = {
        swept, SortOut(std::move(confirmed)), baseline_, share_, not_in_sample_, points_of_whole_};
    report.pairs.of_one += report.of_one;
    if (report.problem.empty()) report.problem = WhySelectionIsUninjectable();
    for (const std::string_view why : not_judged_) report.baseline.told.emplace_back(why);
    for (auto& [state, one] : degraded_) {
      if (one.run.history().failed_steps.size() <= baseline_.run.history().failed_steps.size()) {
        report.degraded[state] = std::move(one);
      } else {
        report.baseline.told.push_back(
            "the program was not tested in a cluster " + state +
            ", because corosync rejects the configuration that this test needs");
      }
    }
    for (const ProgramCause& cause : report.not_repeated)
      report.baseline.told.push_back(NoteOnUnrepeatedCause(cause));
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
  int64_t not_in_sample_ = 0;
  int64_t points_of_whole_ = 0;
  std::vector<size_t> ranks_;  // the rank of each single trial among those of all shards
  ProgramJudge judge_{baseline_};
  LateChangeTrials further_{baseline_};
  std::optional<RepeatedFindings> again_;
  std::mutex mutex_;  // guards all below
  CauseTable of_singles_;
  CauseTable of_pairs_;
  std::set<std::string> alone_;  // keys of causes that one fault shows alone
  ProgramShare share_;
  SweepState state_;
  DegradedRuns degraded_;
  std::set<std::string_view> not_judged_;  // the reasons
};

}  // namespace

ErrorOr<ProgramSweepReport> SweepProgram(const Plan& plan,
                                         const std::vector<ProgramRunner*>& runners,
                                         const ProgramSweepOptions& options,
                                         const SweepProgress& progress) {
  auto baseline = MakeBaseline(plan, *runners.front(), options.baseline);
  if (!baseline) return Error(baseline.error());
  for (const EarlierFinding& earlier : options.again) {
    const Trial& trial = earlier.trial;
    const std::string state(DegradationOf(trial));
    if (!state.empty() && state != kWithLargeNodelist && !baseline->real_corosync)
      return Error("--again: one of the findings occurs in a cluster " + state +
                   ", which needs the real corosync; add --corosync");
    // With --again, the given plan already has its final signal, so MakeBaseline has tried no
    // changes. Treat a trial that only sets a key as a harmful change.
    if (trial.size() == 1 && trial.steps.size() == 1 && trial.steps[0].op == Op::kSet &&
        TracebackIn(baseline->run).empty() && !HangsInCallback(baseline->run)) {
      baseline->harmful.push_back(trial.steps[0]);
    }
  }
  if (options.every_point || !options.again.empty()) baseline->likeness = PointSimilarity::kNone;
  // A daemon always gets kSameKeys, even with every_point, because its main loop is too long for
  // all points. Its loops over different keys stay, and KeepSample thins them out.
  if (baseline->daemon) baseline->likeness = PointSimilarity::kSameKeys;
  return ProgramSubject(std::move(*baseline), runners, options, progress).Run(plan);
}

}  // namespace programs
}  // namespace cmapsim
