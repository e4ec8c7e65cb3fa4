#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include "conformance/programs/runs/history.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/skipped_points.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"
#include "sim/core/lists.h"
#include "sim/plan/fault.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Longer than a program takes to look at its flags again.
constexpr Nanos kSoon = 600 * kSecond;

// Returns the wait that the last signal of the plan ends.
const Wait* LastWait(const Baseline& baseline, const std::vector<Wait>& waits) {
  const auto last = std::ranges::find_if(waits, [&baseline](const Wait& wait) {
    return wait.begin_ns < baseline.signal_ns && wait.end_ns >= baseline.signal_ns;
  });
  return last == waits.end() ? nullptr : &*last;
}

std::vector<int> SignalsPlannedAt(const Plan& plan, Nanos at_ns) {
  std::vector<int> signals;
  for (const Step& step : plan.steps) {
    if (step.op == Op::kSignal && step.after_ns == at_ns) signals.push_back(step.signal);
  }
  return signals;
}

// Returns lines of `run` that neither of the others has.
std::vector<std::string> LinesOnlyIn(const ProgramOutcome& run, const ProgramOutcome& one,
                                     const ProgramOutcome& other, const Baseline& baseline) {
  return LinesNotIn(baseline.LinesDoneIn(run), baseline.LinesDoneIn(one),
                    baseline.LinesDoneIn(other));
}

// Tells whether this wait is one of several equal ones in a row. The program then does periodic
// work, which may as well come sooner.
bool IsPeriodic(const std::vector<Wait>& waits, std::vector<Wait>::const_iterator one) {
  constexpr ptrdiff_t kOften = 3;
  const auto differs = [&one](const Wait& wait) {
    return wait.call != one->call || wait.timeout_ns != one->timeout_ns;
  };
  const auto end = std::find_if(one, waits.end(), differs);
  const auto begin = std::find_if(std::make_reverse_iterator(one), waits.rend(), differs).base();
  return end - begin >= kOften;
}

// Returns when the program first changed the map in this way, for each change.
std::map<std::string, Nanos> TimesOfOwnChanges(const ProgramOutcome& run) {
  std::map<std::string, Nanos> changes;
  for (const Call& call : run.history().calls) {
    if (!call.Changes()) continue;
    changes.try_emplace(fmt::format("{} {} {}", OpName(call.op), call.key, call.given),
                        call.begin_ns);
  }
  return changes;
}

// Tells whether the program ends, or changes the map, before most of this wait would have passed.
bool ActsTooEarly(const Baseline& baseline, const Wait& cut, const ProgramOutcome& run) {
  const auto is_early = [&cut](Nanos now_ns, Nanos usual_ns) {
    return usual_ns - now_ns >= cut.timeout_ns / 2;
  };
  // An early end counts only before the last change: after it, the program may rightly be done.
  if (EndsWithoutSignal(baseline) && is_early(run.end_ns, baseline.run.end_ns) &&
      (baseline.change_ns < 0 || run.end_ns < baseline.change_ns)) {
    return true;
  }
  const std::map<std::string, Nanos> usual = TimesOfOwnChanges(baseline.run);
  const std::map<std::string, Nanos> changes = TimesOfOwnChanges(run);
  return std::ranges::any_of(changes, [&](const auto& change) {
    const auto one = usual.find(change.first);
    return one != usual.end() && one->second >= cut.end_ns && is_early(change.second, one->second);
  });
}

}  // namespace

void AddLostSignals(const Baseline& baseline, std::vector<Trial>& trials) {
  // Skip interpreters, which EarlyCallsIn detects: they run a script's handlers only after a wait.
  if (baseline.signal_ns < 0 || baseline.waits || EarlyCallsIn(baseline.run.trace)) return;
  if (baseline.run.end_ns - baseline.signal_ns > kSecond) return;
  const std::vector<Wait> waits = WaitsIn(baseline.run.trace);
  const Wait* const last = LastWait(baseline, waits);
  if (last == nullptr) return;
  std::vector<int> signals = SignalsPlannedAt(baseline.plan, baseline.signal_ns);
  signals.insert(signals.end(), baseline.survived.begin(), baseline.survived.end());
  for (const int signal : signals) {
    if (!IsListed(signal, baseline.run.handled)) continue;
    // Only a signal ends pause(2), so send it just before that call. Other waits end at the next
    // event, so for them only a signal during a request is worth a finding.
    Trial trial = last->call == LibcCall::pause
                      ? SignalJustBefore(*last, signal, kSoon)
                      : SignalDuringRequestBefore(*last, baseline.run.trace, signal, kSoon);
    if (trial.size() > 0) trials.push_back(std::move(trial));
  }
}

MaybeFinding JudgeLostSignal(const Baseline& baseline, const Trial& trial,
                             const ProgramOutcome& run, ProgramRunner& runner) {
  const int signal = LostSignal(trial);
  const std::string when = "if " + SignalName(signal) +
                           " arrives after the program checks its signal flag but before it starts "
                           "waiting, the program ";
  const std::string advice = "; use ppoll, signalfd, a self-pipe or a timeout";
  if (!IsListed(signal, baseline.survived)) {
    const bool paused = trial.faults.front().kind == FaultKind::kHostDelay;
    const Nanos until_ns =
        paused ? LastSignal(PlanOf(baseline.plan, trial)) : TimeOf(trial.steps.front());
    if (run.end_ns < until_ns) return {};
    return ProgramFinding{
        FindingKind::kNoEnd,
        when + "stays blocked until the next event, such as another signal" + advice,
        "lost signal"};
  }
  if (run.ending != baseline.run.ending) return {};
  const std::vector<Wait> waits = WaitsIn(baseline.run.trace);
  const Wait* const last = LastWait(baseline, waits);
  if (last == nullptr) return {};
  // For comparison, run the program with the same signal during the wait.
  const auto usual =
      runner.Run(PlanOf(baseline.plan, {{}, SignalJustBefore(*last, signal, kSoon).steps}));
  if (!usual || usual->ending != run.ending) return {};
  const auto lacking = LinesOnlyIn(*usual, baseline.run, run, baseline);
  if (lacking.empty()) return {};
  return ProgramFinding{FindingKind::kStopped, when + TextOfOmission(baseline, lacking) + advice,
                        "lost signal"};
}

MaybeFinding JudgeCutWait(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                          ProgramRunner& runner) {
  if (trial.size() != 1 || trial.faults.empty()) return {};
  const Fault& fault = trial.faults.front();
  if (fault.kind != FaultKind::kHostSignal || !IsListed(fault.number, baseline.survived)) return {};
  if (run.ending != baseline.run.ending) return {};
  const std::vector<Wait> waits = WaitsIn(baseline.run.trace);
  const auto cut = std::ranges::find_if(waits, [&fault](const Wait& wait) {
    return wait.call == fault.call && wait.nth == fault.nth;
  });
  if (cut == waits.end() || cut->timeout_ns < kSecond) return {};
  const Trial before = SignalJustBefore(*cut, fault.number, 2 * kMillisecond);
  if (before.size() == 0) return {};
  const bool early =
      cut->TimedOut() && !IsPeriodic(waits, cut) && ActsTooEarly(baseline, *cut, run);
  const bool more = !LinesOnlyIn(run, baseline.run, baseline.run, baseline).empty();
  if (!early && !more) return {};
  const auto whole = runner.Run(PlanOf(baseline.plan, before));
  if (!whole || whole->ending != run.ending) return {};
  const std::string signal = SignalName(fault.number);
  const std::string why = fmt::format(
      " when {} interrupts {}, as if the full timeout of {} had expired; resume the wait for the "
      "remaining time",
      signal, LibcCallName(cut->call), FormatDuration(cut->timeout_ns));
  if (early && !ActsTooEarly(baseline, *cut, *whole)) {
    return WrongAnswer("the program continues" + why, "cut wait");
  }
  const auto odd = LinesOnlyIn(run, baseline.run, *whole, baseline);
  if (odd.empty()) return {};
  return WrongAnswer("the program produces " + QuotedLines(odd) + why, "cut wait", odd.front());
}

}  // namespace programs
}  // namespace cmapsim
