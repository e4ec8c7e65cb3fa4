#include "conformance/programs/judges/judge_run.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/situations/further_reaction.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr Nanos kWait = kMillisecond;  // a program that makes no call for so long waits

// Tells whether a finding rests on a comparison with the baseline run, so that another order of the
// changes may excuse it. No order excuses a repeated reaction or a dropped event.
bool MayBeExcusedByOtherOrder(const ProgramFinding& finding) {
  const FindingKind kind = finding.kind;
  return finding.place != "repeated" && finding.place != "dropped" &&
         (kind == FindingKind::kWrongAnswer || kind == FindingKind::kLostChange ||
          kind == FindingKind::kStopped || kind == FindingKind::kNoRecovery);
}

// For trials with many events, in which a correct program may also reach the limit on real time.
bool IsCrashHangOrLivelock(const MaybeFinding& finding, const ProgramOutcome& run) {
  using enum FindingKind;
  return finding && (finding->kind == kCrash || finding->kind == kSpins ||
                     (finding->kind == kHang && run.ending.limit != RunLimit::kRealTime));
}

bool EndsByItself(const Baseline& baseline) { return baseline.signal_ns < 0 && !baseline.waits; }

// The time around a call during which the program does not wait.
struct Busy {
  Nanos begin_ns = 0;
  Nanos end_ns = INT64_MAX;  // INT64_MAX: until its end
};

Busy BusyPeriodAround(std::string_view trace, Nanos at_ns) {
  Busy busy;
  Nanos before_ns = 0;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const auto now_ns = ParseNumber<Nanos>(line.time);
    if (!now_ns || line.mark == '@') continue;
    if (*now_ns - before_ns >= kWait) {
      if (before_ns >= at_ns) {
        busy.end_ns = before_ns;
        break;
      }
      busy.begin_ns = *now_ns;
    }
    before_ns = *now_ns;
  }
  return busy;
}

// Returns the plan as it looks to a program that is `late_ns` late from `from_ns` on: the changes
// come that much earlier. A change that then falls into `busy` moves before or behind that time.
// Changes after `end_ns` stay, because they come too late in any order.
Plan PlanAsSeenLate(const Plan& plan, Nanos from_ns, Nanos end_ns, Nanos late_ns, const Busy& busy,
                    bool before) {
  Plan order = plan;
  for (Step& step : order.steps) {
    const Nanos at_ns = TimeOf(step);
    if (at_ns <= from_ns || at_ns > end_ns) continue;
    step.after_ns = std::max<Nanos>(at_ns - late_ns, 0);
    if (*step.after_ns > busy.end_ns || *step.after_ns < busy.begin_ns) continue;
    if (before || busy.end_ns == INT64_MAX) {
      step.after_ns = std::max<Nanos>(busy.begin_ns - kWait / 2, 0);
    } else {
      step.after_ns = busy.end_ns + kWait / 2;
    }
  }
  return order;
}

// Returns the lines of a map whose keys `others` has, too.
std::string LinesWithKeysOf(std::string_view keys, const std::string& others) {
  std::string lines;
  for (const std::string& line : SplitLines(keys)) {
    if (!ValueIn(others, line.substr(0, line.find(' '))).empty()) lines += line + "\n";
  }
  return lines;
}

// Removes the steps that a program need not notice if it looks only at the end of an interval: all
// but the last change of each key, and all but the last of each signal. The signals that stay come
// after the changes. `each_change`: keeps all changes, which a program may get as events.
void KeepOnlyLastSteps(Plan& plan, Nanos begin_ns, Nanos end_ns, Nanos last_signal_ns,
                       bool each_change) {
  const auto is_between = [&](const Step& step) {
    const Nanos at_ns = TimeOf(step);
    return at_ns > begin_ns && at_ns <= end_ns && (IsChange(step) || IsSignal(step)) &&
           !(IsSignal(step) && at_ns == last_signal_ns);
  };
  std::set<std::string> later;
  Nanos change_ns = 0;
  for (size_t i = plan.steps.size(); i-- > 0;) {
    Step& step = plan.steps[i];
    if (!is_between(step)) continue;
    const std::string name = IsSignal(step) ? " " + std::to_string(step.signal)
                                            : step.key.value_or(" " + std::to_string(step.node));
    if (!later.insert(name).second && (IsSignal(step) || !each_change)) {
      plan.steps.erase(plan.steps.begin() + static_cast<std::ptrdiff_t>(i));
    } else if (IsChange(step)) {
      change_ns = std::max(change_ns, TimeOf(step));
    }
  }
  for (Step& step : plan.steps) {
    if (IsSignal(step) && is_between(step) && *step.after_ns <= change_ns) {
      step.after_ns = change_ns + kSecond;
    }
  }
}

// Tells whether the program tracked a key before this time.
bool TracksBefore(std::string_view trace, Nanos at_ns) {
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (ParseNumber<Nanos>(line.time).value_or(0) > at_ns || line.mark == '*') return false;
    if (line.mark == '<' && !FieldIn(line.rest, "track").empty()) return true;
  }
  return false;
}

// Tells whether the program looked at each key that changes in this time after its last change.
bool ReadsAfterChanges(const Plan& plan, const ProgramOutcome& run, Nanos begin_ns, Nanos end_ns) {
  std::map<std::string, Nanos> unread;  // by key: when it changes
  for (const Step& step : plan.steps) {
    const Nanos at_ns = TimeOf(step);
    if (IsChange(step) && step.key && at_ns > begin_ns && at_ns <= end_ns)
      unread[*step.key] = at_ns;
  }
  for (const Call& call : run.history().calls) {
    const auto key = unread.find(call.key);
    if (call.Reads() && key != unread.end() && call.begin_ns >= key->second) unread.erase(key);
  }
  return unread.empty();
}

// Returns the other orders of the plan's steps that a program which runs until a signal may have
// seen. During a disturbance it may miss a short-lived value, but not the last change of a key.
std::vector<Plan> StepOrdersForLongRunningProgram(const Baseline& baseline, const Trial& trial,
                                                  const ProgramOutcome& run) {
  const Nanos over_ns = DisturbanceEnd(baseline, trial, run);
  if (over_ns == INT64_MAX) return {};
  Nanos begin_ns = DisturbanceBegin(trial, run);
  const bool tracks = TracksBefore(run.trace, begin_ns);
  const Busy busy = BusyPeriodAround(run.trace, begin_ns);
  begin_ns = std::max<Nanos>(busy.begin_ns - kWait, 0);  // include the change that woke the program
  std::vector<Plan> orders = {baseline.plan};
  if (MeaningOf(trial).loses_state) orders.assign(2, WithoutChangesUntil(baseline.plan, over_ns));
  const Plan usual = orders.back();
  KeepOnlyLastSteps(orders.back(), begin_ns, over_ns + kSettle, baseline.signal_ns, true);
  // In the next order, the program handles the signals before it reads the changes.
  orders.push_back(orders.back());
  for (Step& step : orders.back().steps) {
    const Nanos at_ns = TimeOf(step);
    if (!IsSignal(step) || at_ns <= begin_ns || at_ns == baseline.signal_ns) continue;
    if (busy.end_ns != INT64_MAX) step.after_ns = busy.end_ns + kWait / 2;
  }
  orders.push_back(usual);
  KeepOnlyLastSteps(orders.back(), begin_ns, over_ns + kSettle, baseline.signal_ns, false);
  if (tracks && !ReadsAfterChanges(baseline.plan, run, begin_ns, over_ns)) return orders;
  // In the last order, the changes come before the program begins the disturbed work.
  orders.push_back(orders.back());
  for (Step& step : orders.back().steps) {
    const Nanos at_ns = TimeOf(step);
    if (IsChange(step) && at_ns > begin_ns && at_ns <= over_ns) {
      step.after_ns = std::max<Nanos>(busy.begin_ns - kWait / 2, 0);
    }
  }
  return orders;
}

// Returns the other orders of the plan's steps that a program which ends by itself may have seen,
// because the disturbance has made it early or late.
std::vector<Plan> StepOrdersForSelfEndingProgram(const Baseline& baseline, const Trial& trial,
                                                 const ProgramOutcome& run) {
  std::vector<Plan> orders;
  const Nanos over_ns = DisturbanceEnd(baseline, trial, run);
  if (MeaningOf(trial).loses_state && over_ns != INT64_MAX) {
    orders.push_back(WithoutChangesUntil(baseline.plan, over_ns));
  }
  const Nanos injected_ns = run.first_injection();
  if (injected_ns == INT64_MAX) return orders;
  std::vector<Nanos> delays = {run.end_ns - baseline.run.end_ns};
  for (const Fault& fault : trial.faults) {
    const bool events = MeaningOf(fault.kind) == FaultMeaning::kDelaysEvents;
    if (fault.delay_ns > 0) delays.push_back(events ? -fault.delay_ns : fault.delay_ns);
  }
  const Busy busy = BusyPeriodAround(baseline.run.trace, injected_ns);
  const Nanos end_ns = std::max(run.end_ns, baseline.run.end_ns);
  for (const Nanos late_ns : delays) {
    for (const bool before : {true, false}) {
      orders.push_back(PlanAsSeenLate(baseline.plan, injected_ns, end_ns, late_ns, busy, before));
    }
  }
  return orders;
}

// Tells whether the program may be waiting for a change that the service has lost. That is no
// defect if it also waits in an undisturbed run in which nobody makes that change.
bool MayWaitForLostChange(const ProgramFinding& finding, const Trial& trial) {
  return finding.kind == FindingKind::kWaits && MeaningOf(trial).loses_state;
}

// Tells whether the run did what the control run did. A line that the control run repeats many
// times need come only twice.
bool MatchesControlRun(const Baseline& control, const ProgramOutcome& run) {
  constexpr int64_t kOften = 2;
  LineCounts owed = control.LinesDoneIn(control.run);
  for (auto& [line, count] : owed) count = std::min(count, kOften);
  return run.ending == control.run.ending && MissingLines(owed, control.LinesDoneIn(run)).empty();
}

// Tells whether the run may hang only because a new thread spins until its creator goes on. Linux
// would preempt that thread, and a world does not.
bool MayNeedPreemption(const Trial& trial, const ProgramOutcome& run) {
  return run.ending.kind == EndingKind::kHang &&
         std::ranges::count(trial.switches, Switch::kAtCreation, &Switch::at) > 0;
}

}  // namespace

std::string_view ProgramJudge::WhyNotJudged(const Trial& trial, const ProgramOutcome& run,
                                            ProgramRunner& runner) {
  if (MayNeedPreemption(trial, run)) {
    return "not judged: when a new thread is scheduled before its creator, the program spins, "
           "possibly waiting for another thread. cmapsim can switch threads only at calls that it "
           "intercepts; add a call such as sched_yield to the loop";
  }
  // A trial that deletes and sets a key many times is judged even if the trace is full, because the
  // rounds that fit into the trace show what piles up.
  if (run.ending.limit != RunLimit::kTrace || IsRemake(trial)) return {};
  // A program that polls fills the trace during a long wait. So the run counts as judged if this
  // trial would allow the program to wait for ever.
  if (run.end_ns > baseline_.run.end_ns) {
    ProgramOutcome waiting = run;
    waiting.ending = RunEnding::Parse("until");
    if (!Find(trial, waiting, runner)) return {};
  }
  return "not judged: in some runs the program makes so many calls that the trace reaches its size "
         "limit; set a shorter `horizon` in the plan";
}

MaybeFinding ProgramJudge::Find(const Trial& trial, const ProgramOutcome& run,
                                ProgramRunner& runner) {
  if (MayNeedPreemption(trial, run)) return {};
  auto finding = FindAny(trial, run, runner);
  if (!finding || finding->kind != FindingKind::kCrash) {
    if (auto uncaught = JudgeUncaught(baseline_.run, run)) {
      uncaught->library = KnownLibraryFault(baseline_, trial, run, uncaught->kind);
      BlameTool(trial, run, *uncaught);
      if (!finding || uncaught->library.empty()) finding = std::move(uncaught);
    }
  }
  if (!finding) finding = JudgeHastyRetries(trial, run);
  if (finding && finding->kind != FindingKind::kUnexpected) BlameTool(trial, run, *finding);
  // A false reply proves a shared handle only if the service has stayed, and libqb is not at fault.
  if (finding && !finding->of_tool && !MeaningOf(trial).service_goes &&
      (finding->library.empty() || finding->kind == FindingKind::kCrash)) {
    BlameSharedHandle(baseline_, trial, run, *finding);
  }
  // A leak is reported only if the run shows no other defect of the program.
  if (finding && finding->library.empty()) return finding;
  auto leak = JudgeLeaks(baseline_, run);
  return leak && (!finding || leak->library.empty()) ? leak : finding;
}

MaybeFinding ProgramJudge::FindAny(const Trial& trial, const ProgramOutcome& run,
                                   ProgramRunner& runner) {
  const ControlRunner control_runs = [&](Plan plan) {
    NumberSteps(plan);
    const auto control = ControlRunOf(plan, runner);  // `control_runs_` keeps the run alive
    return control ? &control->run : nullptr;
  };
  const SanitizerReport* const report = SanitizerErrorOf(run, baseline_.run);
  // A defect of the libraries does not count, so report a broken expectation in its place, unless
  // the defect has prevented the program from ending.
  const auto or_expected = [&](MaybeFinding found) {
    const bool exits =
        run.ending.kind == EndingKind::kExit && (report == nullptr || !IsReportOfSignal(*report));
    const bool ends = exits || run.ending == baseline_.run.ending;
    if (found) BlameTool(trial, run, *found);
    if (found && (found->library.empty() || !ends)) return found;
    auto broken = JudgeExpected(baseline_, trial, run, control_runs);
    return broken ? broken : found;
  };
  if (IsOtherStart(trial)) return JudgeOtherStart(baseline_, trial, run);
  // The rules below would take a sanitizer's report and status for the program's own error report.
  if (report != nullptr) return or_expected(JudgeProgram(baseline_, trial, run));
  if (auto finding = JudgeLongRefusal(trial, run)) return finding;
  if (auto finding = JudgeHarmfulChange(baseline_, trial, run)) return finding;
  if (IsSlowCallback(trial)) return or_expected(JudgeSlowCallback(baseline_, trial, run));
  if (IsRemake(trial)) {
    auto finding = JudgeProgram(baseline_, trial, run);
    // Ignore a full trace, because this trial's many events can fill it even without a busy loop.
    const bool is_full = run.ending.limit == RunLimit::kTrace;
    return or_expected(IsCrashHangOrLivelock(finding, run) && !is_full ? finding
                                                                       : JudgePiledUpHandles(run));
  }
  if (baseline_.daemon) {
    auto finding = or_expected(JudgeProgram(baseline_, trial, run));
    return finding ? finding : JudgeDaemon(baseline_, trial, run, runner);
  }
  if (LostSignal(trial) != 0) return or_expected(JudgeLostSignal(baseline_, trial, run, runner));
  if (IsSilence(baseline_, trial)) return or_expected(JudgeSilence(baseline_, trial, run));
  if (IsStream(baseline_, trial)) {
    auto finding = JudgeProgram(baseline_, trial, run);
    return or_expected(IsCrashHangOrLivelock(finding, run)
                           ? finding
                           : JudgeStream(baseline_, trial, run, control_runs));
  }
  if (IsFurtherTrial(baseline_, trial))
    return or_expected(JudgeFurtherReaction(baseline_, trial, run, control_runs));
  auto finding = or_expected(JudgeWithControlRuns(trial, run, runner));
  if (!finding) finding = JudgeCutWait(baseline_, trial, run, runner);
  if (!finding) finding = JudgeCallback(baseline_, trial, run);
  if (!finding) finding = JudgeLostMulticast(baseline_, trial, run);
  if (!finding && Repetitions(trial) > 0 && trial.faults.empty())
    finding = JudgePiledUpHandles(run);
  if (finding) return finding;

  for (const auto judge : {JudgeFinalState, JudgeNewKeys, JudgeFailedRead, JudgeCountedTwice,
                           JudgeLostValue, JudgeServiceGone}) {
    if (auto found = judge(baseline_, trial, run, control_runs)) return found;
  }
  return JudgeBurst(baseline_, trial, control_runs);
}

MaybeFinding ProgramJudge::JudgeWithControlRuns(const Trial& trial, const ProgramOutcome& run,
                                                ProgramRunner& runner) {
  auto finding = JudgeProgram(baseline_, trial, run);
  if (!finding || !finding->library.empty()) return finding;
  const bool waits = MayWaitForLostChange(*finding, trial);
  if (!waits && !MayBeExcusedByOtherOrder(*finding)) return finding;
  const auto& steps = baseline_.plan.steps;
  if (MeaningOf(trial).surprises || std::ranges::none_of(steps, IsChange)) {
    return finding;
  }
  const bool ends = EndsByItself(baseline_);
  for (Plan& order : ends ? StepOrdersForSelfEndingProgram(baseline_, trial, run)
                          : StepOrdersForLongRunningProgram(baseline_, trial, run)) {
    if (order.steps == steps) continue;
    NumberSteps(order);
    const auto control = ControlRunOf(order, runner);
    if (!control) continue;
    if (waits && control->run.ending == run.ending) return {};
    if (waits || control->run.ending != baseline_.run.ending) continue;
    if (!ends && MatchesControlRun(*control, run)) return {};
    if (!ends) continue;
    auto other = JudgeProgram(*control, trial, run);
    if (!other || !MayBeExcusedByOtherOrder(*other)) return other;
  }
  return finding;
}

std::shared_ptr<const Baseline> ProgramJudge::ControlRunOf(const Plan& order,
                                                           ProgramRunner& runner) {
  std::string bytes;
  EncodePlan(order, bytes);
  {
    const std::lock_guard<std::mutex> lock(mutex_);
    if (const auto known = control_runs_.find(bytes); known != control_runs_.end())
      return known->second;
  }
  std::shared_ptr<Baseline> control;
  if (auto run = runner.Run(order)) {
    control = std::make_shared<Baseline>(baseline_);
    control->plan = order;
    control->run = std::move(*run);
    control->lines = control->OutputLines(control->run);
    control->errors = CountLines(control->run.errors, control->ignored);
    control->steady_keys = LinesWithKeysOf(control->run.keys, baseline_.steady_keys);
    control->responses.clear();
    control->change_ns = -1;
  }
  const std::lock_guard<std::mutex> lock(mutex_);
  return control_runs_.emplace(std::move(bytes), std::move(control)).first->second;
}

}  // namespace programs
}  // namespace cmapsim
