#include "conformance/programs/findings/reproduce.h"

#include <utility>

#include "conformance/programs/judges/judge_run.h"
#include "conformance/programs/trials/daemon_trials.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/search/findings/shrinker.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr int kTries = 100;  // plans that are tried for each cause

// A runner whose RunAfresh does not start the program anew, because that takes many times as long
// as a run.
class QuickRunner : public ProgramRunner {
 public:
  explicit QuickRunner(ProgramRunner& runner) : runner_(runner) {}
  ErrorOr<ProgramOutcome> Run(const Plan& plan) override { return runner_.Run(plan); }

 private:
  ProgramRunner& runner_;
};

// Tells whether the trial shows the cause with this key or, without a key, a finding of the same
// kind. If it does, `cause` gets this run.
bool ReproducesCause(ProgramCause& cause, const Baseline& baseline, const Trial& trial,
                     const std::string& key, ProgramRunner& runner, bool afresh = false) {
  Plan plan = PlanOf(baseline, trial);
  auto run = afresh ? runner.RunAfresh(plan) : runner.Run(plan);
  if (!run) return false;
  auto finding = ProgramJudge(baseline).Find(trial, *run, runner);
  if (!finding || finding->kind != cause.finding.kind) return false;
  if (!key.empty() && CauseKey(*finding, *run, trial) != key) return false;
  if (finding->later_end_ns > 0) {
    PostponeDaemonEndTo(plan, finding->later_end_ns);
    run = runner.Run(plan);
    if (!run) return false;
  }
  cause.SetExample(std::move(*finding), std::move(*run), trial);
  cause.baseline = baseline.run;
  cause.plan = std::move(plan);
  return true;
}

void ShrinkCause(ProgramCause& cause, const Baseline& baseline, const Reproduction& how) {
  int tries = 0;
  const auto is_spent = [&tries] { return tries >= kTries; };
  // While the trial shrinks, the key is empty and only the kind of finding must stay the same,
  // because with fewer disturbances the same defect may show in another place.
  std::string key;
  const auto shows = [&](const Baseline& usual, const Trial& trial) {
    ++tries;
    return ReproducesCause(cause, usual, trial, key, how.runner);
  };
  const auto with_trial = [&](const Trial& less) {
    // Do not shrink a slow callback or a start with other keys: other rules would judge its parts.
    const bool is_whole = IsSlowCallback(cause.trial) || IsOtherStart(cause.trial);
    return less.size() > 0 && !is_whole && shows(baseline, less);
  };
  Shrinker<Trial> disturbance(cause.trial, with_trial, is_spent);
  disturbance.Remove([](Trial& trial) { return &trial.faults; }, 1);
  disturbance.Remove([](Trial& trial) { return &trial.steps; }, 1);
  disturbance.Remove([](Trial& trial) { return &trial.switches; }, 1);

  key = CauseKey(cause.finding, cause.run, cause.trial);
  QuickRunner quick(how.runner);
  BaselineOptions options = how.options;
  options.plan_notes = {};  // the notes apply only to the unshrunk plan
  const auto with_plan = [&](const Plan& less) {
    const auto usual = MakeBaseline(less, quick, options);
    return usual && !usual->waits && shows(*usual, cause.trial);
  };
  Shrinker<Plan> given(how.given, with_plan, is_spent);
  given.Remove([](Plan& plan) { return &plan.steps; });
  given.Remove([](Plan& plan) { return plan.keys ? &*plan.keys : nullptr; });
  given.Remove([](Plan& plan) { return &plan.added_keys; });
  given.Remove([](Plan& plan) { return &plan.removed_keys; });
}

}  // namespace

void Confirm(ProgramCause& cause, const Baseline& baseline, const Reproduction& how) {
  cause.plan = PlanOf(baseline, cause.trial);
  if (cause.trial.size() == 0) {
    cause.baseline = cause.run;
    cause.repeated = true;  // the baseline was run twice
    return;
  }
  const std::string key = CauseKey(cause.finding, cause.run, cause.trial);
  cause.baseline = baseline.run;
  // Start the program anew, so that state left by earlier runs is not taken for its defect.
  const bool afresh = cause.finding.library.empty();
  cause.repeated = ReproducesCause(cause, baseline, cause.trial, key, how.runner, afresh);
  if (cause.repeated && how.smaller && cause.finding.kind != FindingKind::kHang &&
      Repetitions(cause.trial) == 0) {
    ShrinkCause(cause, baseline, how);
  }
}

void PreferFaultInId(ProgramCause& cause, const Baseline& baseline, const Reproduction& how) {
  const auto named = cause.first_trials.find(cause.fault_in_id());
  if (named == cause.first_trials.end() || named->first == DisturbanceText(cause.trial)) return;
  ProgramCause other = cause;
  other.trial = named->second.second;
  Confirm(other, baseline, how);
  if (other.repeated && other.detail == cause.detail &&
      other.site.function == cause.site.function && other.site.program == cause.site.program)
    cause = std::move(other);
}

std::string NoteOnUnrepeatedCause(const ProgramCause& cause) {
  return "ignored a finding that was not reproduced when the run with " +
         DisturbanceText(cause.trial) +
         " was repeated: " + std::string(FindingKindName(cause.finding.kind)) + ", " + cause.detail;
}

}  // namespace programs
}  // namespace cmapsim
