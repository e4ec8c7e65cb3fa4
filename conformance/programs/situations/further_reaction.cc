#include "conformance/programs/situations/further_reaction.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/history.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/runs/statements.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kChangedKeysMost = 2;
constexpr size_t kTrialsMost = 64;
constexpr size_t kResults = 8;  // calls after the disturbance that DescribeContinuation describes

// Returns when others set all keys again that a restart has lost. Later they change one key, and
// change it back.
Nanos TimeOfRestoringKeys(const Baseline& baseline) { return baseline.signal_ns + kSettle; }

// Returns the last value that others give each key.
std::map<std::string, Value> LastValues(const Plan& plan) {
  std::map<std::string, Value> values;
  std::map<std::string, Nanos> times;
  for (const Step& step : plan.steps) {
    if (!IsChange(step) || !step.key || TimeOf(step) < times[*step.key]) continue;
    times[*step.key] = TimeOf(step);
    values.erase(*step.key);
    if (step.op == Op::kSet && step.value) values.emplace(*step.key, *step.value);
  }
  return values;
}

std::vector<Step> StepsOfFurtherChange(const Baseline& baseline, const std::string& key) {
  const Nanos begin_ns = TimeOfRestoringKeys(baseline);
  const std::map<std::string, Value> values = LastValues(baseline.plan);
  std::vector<Step> steps;
  steps.reserve(values.size() + 2);
  for (const auto& [name, value] : values) steps.push_back(ChangeAt(name, value, begin_ns));
  const Value& last = values.at(key);
  steps.push_back(ChangeAt(key, SecondValue(baseline.plan, key, last), begin_ns + kSettle));
  steps.push_back(ChangeAt(key, last, begin_ns + 2 * kSettle));
  return steps;
}

// Returns the disturbance alone.
Trial DisturbanceOf(const Baseline& baseline, Trial trial) {
  std::erase_if(trial.steps,
                [&](const Step& step) { return TimeOf(step) >= TimeOfRestoringKeys(baseline); });
  return trial;
}

// Describes how the program went on: where it had the disturbance, and what its next calls
// returned.
std::string DescribeContinuation(const Trial& trial, const ProgramOutcome& run) {
  if (trial.faults.empty())
    return DisturbanceText(trial) + std::to_string(trial.steps.empty()
                                                       ? trial.switches.front().task
                                                       : TimeOf(trial.steps.front()));
  const CallSite site = InjectionSite(run);
  std::string way = site.function + " " + site.program;
  const Nanos injected_ns = run.first_injection();
  size_t results = 0;
  for (const Call& call : run.history().calls) {
    if (call.end_ns < injected_ns) continue;
    way += " " + std::string(OpName(call.op)) + " " + std::string(call.result);
    if (++results == kResults) break;
  }
  return way;
}

}  // namespace

LateChangeTrials::LateChangeTrials(const Baseline& baseline) : baseline_(baseline) {
  if (baseline.signal_ns < 0 || baseline.waits) return;
  const auto values = LastValues(baseline.plan);
  for (const Response& response : baseline.responses) {
    if (values.count(response.key) == 0 || keys_.size() == kChangedKeysMost) continue;
    AddIfNew(response.key, keys_);
  }
}

void LateChangeTrials::Add(size_t index, const Trial& trial, const ProgramOutcome& run) {
  if (keys_.empty() || Repetitions(trial) > 0 || run.ending != baseline_.run.ending) return;
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (meaning.service_gone || meaning.service_waits || meaning.takes_time || meaning.signals ||
      meaning.surprises || DisturbanceEnd(baseline_, trial, run) == INT64_MAX) {
    return;
  }
  const LineCounts done = baseline_.LinesDoneIn(baseline_.run);
  if (CompareCalls(run.trace, baseline_.run.trace) == CallComparison::kSame &&
      MissingLines(done, baseline_.LinesDoneIn(run)).empty()) {
    return;
  }
  // If a defect of the libraries has cut the program off, it need not react.
  if (!LibraryFault(baseline_, trial, run, FindingKind::kStopped).empty()) return;
  const std::string way = DescribeContinuation(trial, run);
  const std::lock_guard<std::mutex> lock(mutex_);
  const auto [at, fresh] = survived_.try_emplace(way, index, trial);
  if (!fresh && index < at->second.first) at->second = {index, trial};
}

std::vector<std::pair<LateChangeRun, Trial>> LateChangeTrials::Take() {
  std::vector<std::pair<LateChangeRun, Trial>> all;
  for (const auto& [way, survived] : std::exchange(survived_, {})) {
    for (size_t i = 0; i < keys_.size(); ++i) {
      Trial trial = survived.second;
      const std::vector<Step> steps = StepsOfFurtherChange(baseline_, keys_[i]);
      trial.steps.insert(trial.steps.end(), steps.begin(), steps.end());
      const auto order = static_cast<int64_t>(survived.first * kChangedKeysMost + i);
      all.emplace_back(
          LateChangeRun{way + " " + keys_[i], order, DisturbanceText(trial), trial.faults.empty()},
          trial);
    }
  }
  std::ranges::sort(all, {}, [](const auto& one) { return one.first.order; });
  all.resize(std::min(all.size(), kTrialsMost));
  return all;
}

std::vector<LateChangeRun> TakeSurplusRuns(std::vector<LateChangeRun>& of_all_shards) {
  std::ranges::sort(of_all_shards, {}, &LateChangeRun::order);
  std::set<std::string> ways;
  std::vector<LateChangeRun> surplus;
  for (LateChangeRun& run : std::exchange(of_all_shards, {})) {
    const bool is_needed = ways.size() < kTrialsMost && ways.insert(run.way).second;
    (is_needed ? of_all_shards : surplus).push_back(std::move(run));
  }
  return surplus;
}

bool IsFurtherTrial(const Baseline& baseline, const Trial& trial) {
  return baseline.signal_ns >= 0 && std::ranges::any_of(trial.steps, [&](const Step& step) {
           return IsChange(step) && TimeOf(step) > TimeOfRestoringKeys(baseline);
         });
}

MaybeFinding JudgeFurtherReaction(const Baseline& baseline, const Trial& trial,
                                  const ProgramOutcome& run, const ControlRunner& control_runs) {
  Trial change = {{}, trial.steps};
  std::erase_if(change.steps,
                [&](const Step& step) { return TimeOf(step) < TimeOfRestoringKeys(baseline); });
  const auto without_change = [&](const Plan& plan) {
    return control_runs(WithoutChangesFrom(plan, TimeOfRestoringKeys(baseline) + 1));
  };
  // `usual` and `usual_unchanged` run without the disturbance, and `unchanged` runs with it.
  const Plan usual_plan = PlanOf(baseline.plan, change);
  const ProgramOutcome* const unchanged = without_change(PlanOf(baseline.plan, trial));
  const ProgramOutcome* const usual = control_runs(usual_plan);
  const ProgramOutcome* const usual_unchanged = without_change(usual_plan);
  for (const ProgramOutcome* const one : {&run, unchanged, usual, usual_unchanged}) {
    if (one == nullptr || one->ending != baseline.run.ending) return {};
  }
  const Trial disturbance = DisturbanceOf(baseline, trial);
  if (auto forgotten = JudgeForgottenKey(baseline, disturbance, run)) return forgotten;
  const std::vector<std::string> owed =
      MissingLines(baseline.LinesDoneIn(*usual), baseline.LinesDoneIn(*usual_unchanged));
  if (owed.empty() || baseline.LinesDoneIn(run) != baseline.LinesDoneIn(*unchanged)) return {};
  ProgramFinding finding = {
      FindingKind::kStopped,
      std::string(ExitsEarly(baseline, trial, run)
                      ? "the program " + HowItEnds(baseline.plan, run) + ", and so "
                      : "the program keeps running, but long after the fault it still ") +
          TextOfOmission(baseline, owed) + " when " +
          trial.steps.back().key.value_or(std::string()) + " changes",
      "deaf"};
  finding.library = LibraryFault(baseline, disturbance, run, finding.kind);
  return finding;
}

}  // namespace programs
}  // namespace cmapsim
