#include <fmt/format.h>

#include <algorithm>

#include "conformance/programs/runs/subject.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

// A program may finish a batch of events, or work on for a set time. The stream outlasts both.
constexpr int64_t kLeastOfStream = 300;
constexpr Nanos kStreamLasts = 40 * kSecond;
constexpr int64_t kBacklog = 4;  // changes that come at once, before the signal
// A quicker callback would need too many changes. The work may also be done after the callback.
constexpr Nanos kQuickestWork = 5 * kMillisecond;
constexpr Nanos kAssumedWork = 20 * kMillisecond;

// Returns the callback that took longest, of those that got a value. Null: there is none.
const Callback* SlowestCallback(const ProgramOutcome& run) {
  const Callback* slowest = nullptr;
  for (const Callback& one : run.history().callbacks) {
    const auto key = ParseTraceKey(one.name);
    if (!key || MapOfKey(*key) != kIcmap || !ParseValue(one.value)) continue;
    if (slowest == nullptr || one.took_ns >= slowest->took_ns) slowest = &one;
  }
  return slowest;
}

}  // namespace

void AddStream(const Baseline& baseline, std::vector<Trial>& trials) {
  if (baseline.signal_ns < 0 || baseline.waits || baseline.run.end_ns < baseline.signal_ns) return;
  const Callback* const slowest = SlowestCallback(baseline.run);
  if (slowest == nullptr) return;
  const Nanos work_ns = slowest->took_ns >= kQuickestWork ? slowest->took_ns : kAssumedWork;
  const Nanos gap_ns = work_ns * 9 / 10 / kMillisecond * kMillisecond;
  const int64_t count = std::max(kStreamLasts / gap_ns + 2, kLeastOfStream) + kBacklog;
  const Nanos begin_ns = baseline.signal_ns - gap_ns / 2;
  if (begin_ns <= slowest->at_ns) return;
  const std::string key = *ParseTraceKey(slowest->name);
  Value value = *ParseValue(slowest->value);
  if (value.type == ValueType::kString && value.bytes.ends_with('\0')) value.bytes.pop_back();
  const Value other = SecondValue(baseline.plan, key, value);
  Trial& trial = trials.emplace_back();
  for (int64_t i = 0; i < count; ++i) {
    trial.steps.push_back(ChangeAt(key, i % 2 == 0 ? other : value,
                                   begin_ns + std::max<int64_t>(i + 1 - kBacklog, 0) * gap_ns));
  }
}

bool IsStream(const Baseline& baseline, const Trial& trial) {
  return Repetitions(trial) >= kLeastOfStream && baseline.signal_ns >= 0;
}

MaybeFinding JudgeStream(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                         const ControlRunner& control_runs) {
  const Nanos lasts_ns = LastStep(trial.steps) - baseline.signal_ns;
  if (run.end_ns - baseline.signal_ns < lasts_ns) return {};
  const std::string& key = *trial.steps.front().key;
  if (EndsItself(run) &&
      run.history().CountCallbacks(key, baseline.signal_ns, INT64_MAX) < kLeastOfStream)
    return {};
  const ProgramOutcome* const calm =
      control_runs(WithoutChangesFrom(PlanOf(baseline, trial), baseline.signal_ns));
  if (calm == nullptr || !EndsItself(*calm) || calm->end_ns - baseline.signal_ns > lasts_ns / 2)
    return {};
  const bool starves = std::ranges::any_of(run.history().calls, [&](const Call& call) {
    return call.op == Op::kDispatch && call.begin_ns <= baseline.signal_ns &&
           call.end_ns - baseline.signal_ns >= lasts_ns;
  });
  return ProgramFinding{
      FindingKind::kNoEnd,
      fmt::format(
          "after {}, the program does not exit as long as {} keeps changing (every {} for {}){}",
          LastSignalName(baseline.plan), key,
          FormatDuration(TimeOf(trial.steps.back()) - TimeOf(trial.steps.rbegin()[1])),
          FormatDuration(lasts_ns / kSecond * kSecond),
          starves ? ": it stays inside a single cmap_dispatch call; dispatch one event at a time"
                  : ""),
      "stream"};
}

}  // namespace programs
}  // namespace cmapsim
