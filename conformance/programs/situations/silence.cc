#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "conformance/programs/runs/history.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"
#include "sim/core/value.h"
#include "sim/plan/fresh_corosync.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Returns the map as the plan describes it, before its steps.
std::map<std::string, Value> FirstValues(const Plan& plan) {
  std::map<std::string, Value> values;
  for (const FirstKey& first : plan.keys ? *plan.keys : KeptFreshKeys(plan)) {
    values.insert_or_assign(first.key, first.value);
  }
  for (const FirstKey& first : plan.added_keys) values.insert_or_assign(first.key, first.value);
  return values;
}

// Returns steps that take back each change of the plan. None: a change cannot be taken back.
std::vector<Step> StepsThatUndoChanges(const Baseline& baseline) {
  constexpr size_t kMost = 16;
  if (!EndsWithoutSignal(baseline) || baseline.change_ns < 0) return {};
  const std::map<std::string, Value> first = FirstValues(baseline.plan);
  std::vector<Step> steps;
  for (const Step& change : baseline.plan.steps) {
    if (!IsChange(change)) continue;
    const bool knows =
        (change.op == Op::kSet || change.op == Op::kDelete) && change.key && TimeOf(change) > 0;
    if (!knows || steps.size() == kMost) return {};
    const auto before = first.find(*change.key);
    Step back = change;
    back.op = before == first.end() ? Op::kDelete : Op::kSet;
    back.value = before == first.end() ? std::nullopt : std::optional<Value>(before->second);
    if (change.op == Op::kDelete && back.op == Op::kDelete) continue;
    steps.push_back(std::move(back));
  }
  return steps;
}

// The service stops when it gets the first request.
constexpr Fault kLongPause = {.kind = FaultKind::kServiceProcessPause, .nth = 1, .delay_ns = kDay};

bool IsLongPause(const Trial& trial) { return trial == Trial{{kLongPause}, {}}; }

}  // namespace

void AddSilence(const Baseline& baseline, std::vector<Trial>& trials) {
  const std::vector<Call>& calls = baseline.run.history().calls;
  const bool asks = std::ranges::any_of(calls, [](const Call& call) { return call.request > 0; });
  if (asks && EndsWithoutSignal(baseline)) trials.push_back({{kLongPause}, {}});
  if (auto steps = StepsThatUndoChanges(baseline); !steps.empty())
    trials.push_back({{}, std::move(steps)});
}

bool IsSilence(const Baseline& baseline, const Trial& trial) {
  if (IsLongPause(trial)) return true;
  return trial.faults.empty() && !trial.steps.empty() &&
         trial.steps == StepsThatUndoChanges(baseline);
}

MaybeFinding JudgeSilence(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  if (run.ending != baseline.run.ending || run.end_ns < baseline.run.end_ns + kSecond) return {};
  const LineCounts usual = baseline.LinesDoneIn(baseline.run);
  if (usual.empty() || baseline.LinesDoneIn(run) != usual) return {};
  const std::string until = FormatDuration(run.end_ns / kSecond * kSecond);
  if (IsLongPause(trial)) {
    if (run.end_ns >= trial.faults.front().delay_ns) return {};
    return WrongAnswer("the service does not reply, but after " + until +
                           " the program stops waiting and continues as if it had a reply",
                       "silence");
  }
  std::string key;
  for (const Step& step : baseline.plan.steps) {
    if (IsChange(step) && step.key) key = *step.key;
  }
  return WrongAnswer("a change to " + key + " is reverted immediately, but after " + until +
                         " the program stops waiting and continues as if the change were in effect",
                     "silence");
}

}  // namespace programs
}  // namespace cmapsim
