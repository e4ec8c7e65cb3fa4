#include "conformance/programs/findings/reproduce.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "conformance/programs/judge_run.h"
#include "conformance/programs/trials/repetitions.h"

namespace cmapsim::inline programs {
namespace {

constexpr int kTries = 100;  // plans that are tried for each cause

// Never starts the program anew, because that takes many times as long as a run.
class QuickRunner : public ProgramRunner {
 public:
  explicit QuickRunner(ProgramRunner& runner) : runner_(runner) {}
  ErrorOr<ProgramOutcome> Run(const Plan& plan) override { return runner_.Run(plan); }

 private:
  ProgramRunner& runner_;
};

}  // namespace

void Reproducer::Confirm(const Baseline& baseline, ProgramCause& cause, bool smaller) {
  cause.plan = PlanOf(baseline, cause.trial);
  if (cause.trial.size() == 0) {
    cause.baseline = cause.run;
    cause.repeated = true;  // the baseline was run twice
    return;
  }
  std::string key = CauseKey(cause.finding, cause.run, cause.trial);
  cause.baseline = baseline.run;
  // Something that earlier runs have left must not pass for a defect of the program.
  const bool afresh = cause.finding.library.empty();
  cause.repeated = Shows(baseline, cause.trial, key, cause, afresh);
  if (!cause.repeated || !smaller || cause.finding.kind == FindingKind::kHang ||
      Repetitions(cause.trial) > 0) {
    return;
  }
  tries_ = kTries;
  DropTrouble(baseline, &Trial::faults, cause);
  DropTrouble(baseline, &Trial::steps, cause);
  DropTrouble(baseline, &Trial::switches, cause);
  key = CauseKey(cause.finding, cause.run, cause.trial);
  Plan plan = given_;
  DropNeedless(plan, plan.steps, key, cause);
  if (plan.keys) DropNeedless(plan, *plan.keys, key, cause);
  DropNeedless(plan, plan.added_keys, key, cause);
}

// Removes faults, steps or switches of the trial, one by one. Only the kind of finding must stay
// the same, because with fewer of them the same defect may show in another place.
template <typename T>
void Reproducer::DropTrouble(const Baseline& baseline, std::vector<T> Trial::*list,
                             ProgramCause& cause) {
  for (size_t at = 0; at < (cause.trial.*list).size() && tries_ > 0;) {
    if (cause.trial.size() == 1) return;
    Trial fewer = cause.trial;
    (fewer.*list).erase((fewer.*list).begin() + static_cast<std::ptrdiff_t>(at));
    if (!Shows(baseline, fewer, {}, cause)) ++at;
  }
}

// Removes elements of the plan that the finding does not need, many at a time, then one by one.
// `list` is part of `plan`.
template <typename T>
void Reproducer::DropNeedless(Plan& plan, std::vector<T>& list, const std::string& key,
                              ProgramCause& cause) {
  QuickRunner runner(runner_);
  for (size_t size = list.size(); size > 0; size /= 2) {
    for (size_t at = 0; at < list.size() && tries_ > 0;) {
      const std::vector<T> before = list;
      const auto begin = list.begin() + static_cast<std::ptrdiff_t>(at);
      list.erase(begin, begin + static_cast<std::ptrdiff_t>(std::min(size, list.size() - at)));
      const auto baseline = MakeBaseline(plan, runner, options_);
      if (baseline && !baseline->waits && Shows(*baseline, cause.trial, key, cause)) continue;
      list = before;
      at += size;
    }
  }
}

// Tells whether the trial shows the cause with this key or, without a key, a finding of the same
// kind. If it does, `cause` gets this run.
bool Reproducer::Shows(const Baseline& baseline, const Trial& trial, const std::string& key,
                       ProgramCause& cause, bool afresh) {
  --tries_;
  Plan plan = PlanOf(baseline, trial);
  auto run = afresh ? runner_.RunAfresh(plan) : runner_.Run(plan);
  if (!run) return false;
  auto finding = RunJudge(baseline).Find(trial, *run, runner_);
  if (!finding || finding->kind != cause.finding.kind) return false;
  if (!key.empty() && CauseKey(*finding, *run, trial) != key) return false;
  cause.finding = std::move(*finding);
  cause.site = StrikeSite(*run);
  cause.trial = Trial(trial);
  cause.run = std::move(*run);
  cause.baseline = baseline.run;
  cause.plan = std::move(plan);
  return true;
}

std::string NotRepeated(const ProgramCause& cause) {
  return "left out, because a second run with " + TroubleText(cause.trial) +
         " did not show it: " + std::string(FindingKindName(cause.finding.kind)) + ", " +
         cause.finding.detail;
}

}  // namespace cmapsim::programs
