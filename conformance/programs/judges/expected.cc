#include "conformance/programs/judges/expected.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

bool IsPrinted(const ExpectedLine& expected, const ProgramOutcome& run) {
  const auto matches = [&](const std::string& line) { return expected.pattern.IsIn(line); };
  return std::ranges::any_of(SplitLines(run.output), matches) ||
         std::ranges::any_of(SplitLines(run.errors), matches);
}

template <typename T>
bool HoldsNumber(const Value& value, T number) {
  if (value.bytes.size() != sizeof(T)) return false;
  T held = 0;
  std::memcpy(&held, value.bytes.data(), sizeof held);
  return held == number;
}

// Compares a float or a double with a number such as "1.5". The texts of such values have bit
// patterns.
bool EqualsRealNumber(const Value& value, const std::string& wanted) {
  char* end = nullptr;
  const double number = std::strtod(wanted.c_str(), &end);
  if (wanted.empty() || *end != '\0') return false;
  if (value.type == ValueType::kFloat) return HoldsNumber(value, static_cast<float>(number));
  return value.type == ValueType::kDouble && HoldsNumber(value, number);
}

bool HasValue(std::string_view shown, const std::string& wanted) {
  if (shown == wanted) return true;
  const auto value = ParseValue(shown);
  if (!value) return false;
  if (value->type == ValueType::kString) {
    return value->bytes == wanted || "string:" + value->bytes == wanted;
  }
  return shown.substr(shown.find(':') + 1) == wanted || EqualsRealNumber(*value, wanted);
}

// Returns what is wrong with the key. Empty: it is as expected.
std::string WhyKeyIsWrong(const ExpectedKey& expected, const ProgramOutcome& run) {
  const std::string_view value = ValueIn(run.keys, KeyText(expected.key));
  if (!value.empty() && HasValue(value, expected.value)) return {};
  return "key " + expected.key + " is " + std::string(value.empty() ? "missing" : value) +
         " at the end of the run; expected " + expected.value;
}

void AppendSentence(std::string& text, const std::string& sentence) {
  if (!sentence.empty()) text += (text.empty() ? "" : "; ") + sentence;
}

// Returns the keys whose values are the program's responsibility. A long-running program can set
// its keys again after the map was lost, but it cannot know the changes of others that were lost.
std::vector<ExpectedKey> KeysOfProgram(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run,
                                       const ControlRunner& control_runs) {
  const bool loses = MeaningOf(trial).loses_state;
  if (run.keys.empty() || (baseline.change_ns < 0 && loses)) return {};
  const auto is_lost = [&](const ExpectedKey& key) {
    const Nanos over_ns = DisturbanceEnd(baseline, trial, run);
    const ProgramOutcome* const control = control_runs(WithoutChangesUntil(baseline.plan, over_ns));
    return control != nullptr && !WhyKeyIsWrong(key, *control).empty();
  };
  std::vector<ExpectedKey> keys = baseline.expected.keys;
  std::erase_if(keys, [&](const ExpectedKey& key) {
    const auto changes = [&](const Step& step) { return step.key == key.key; };
    return std::ranges::any_of(trial.steps, changes) ||
           (loses && !WhyKeyIsWrong(key, run).empty() && is_lost(key));
  });
  return keys;
}

// Tells whether a signal has ended the program before it could finish its work.
bool EndsBySignal(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (run.ending.kind == EndingKind::kCrash && run.ending != baseline.run.ending) {
    // Excuse a runtime that aborts for lack of memory, and a crash that is the libraries' defect.
    return !IsSignalOfDefect(run.ending.signal.value_or(0)) || meaning.signals ||
           std::ranges::any_of(trial.faults, Exhausts) ||
           !LibraryFault(baseline, trial, run, FindingKind::kCrash).empty();
  }
  if (!meaning.signals || !EndsItself(run)) return false;
  const bool lasts = baseline.signal_ns >= 0 && baseline.run.end_ns >= baseline.signal_ns;
  if (lasts) return run.end_ns < baseline.signal_ns;
  return run.end_ns < baseline.run.end_ns || (meaning.ends && meaning.takes_time);
}

int64_t RequestsBefore(std::string_view trace, Nanos at_ns) {
  int64_t requests = 0;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (ParseNumber<Nanos>(line.time).value_or(0) >= at_ns) break;
    if (line.mark == '|' && line.Word(0) == "service")
      requests = NumberIn(line.rest, "nth").value_or(requests);
  }
  return requests;
}

// A program that still waits when its run is cut off may lack any result. So the check counts only
// if it passes when the program is cut off at the disturbance.
std::string FailedCheckOfUnfinishedRun(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run,
                                       const ControlRunner& control_runs) {
  const Nanos begin_ns = DisturbanceBegin(trial, run);
  if (run.checked.empty() || begin_ns == INT64_MAX) return {};
  Plan plan = CutAt(baseline.plan, std::max<Nanos>(begin_ns, 1));
  // Stop the service at the next request, because a horizon ends the run only during a wait.
  plan.faults.push_back(
      {.kind = FaultKind::kServiceProcessStop, .nth = RequestsBefore(run.trace, begin_ns) + 1});
  const ProgramOutcome* const cut = control_runs(std::move(plan));
  return cut != nullptr && !EndsItself(*cut) && cut->checked.empty() ? run.checked : "";
}

}  // namespace

std::string NotAsExpected(const ProgramExpectations& expected, const ProgramOutcome& run) {
  std::string text;
  for (const ExpectedLine& line : expected.output) {
    if (!IsPrinted(line, run)) AppendSentence(text, "no line of output matches " + line.text);
  }
  if (!run.keys.empty()) {
    for (const ExpectedKey& key : expected.keys) AppendSentence(text, WhyKeyIsWrong(key, run));
  }
  AppendSentence(text, run.checked);
  return text;
}

std::string ExitsText(const std::vector<int>& exits) {
  std::string text;
  for (const int status : exits) AddListed(text, std::to_string(status), " or ");
  return "status " + text;
}

MaybeFinding JudgeExpected(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                           const ControlRunner& control_runs) {
  if (EndsBySignal(baseline, trial, run)) return {};
  const bool same = run.ending == baseline.run.ending;
  if (!same && (!EndsItself(run) || run.ending.limit == RunLimit::kTrace)) {
    std::string text = FailedCheckOfUnfinishedRun(baseline, trial, run, control_runs);
    if (text.empty()) return {};
    return ProgramFinding{FindingKind::kUnexpected, std::move(text)};
  }
  ProgramExpectations expected = baseline.expected;
  expected.keys = KeysOfProgram(baseline, trial, run, control_runs);
  std::string text = NotAsExpected(expected, run);
  if (!same && !expected.exits.empty() && !IsListed(run.ending.status, expected.exits)) {
    text = "the program " + HowItEnds(baseline.plan, run) + "; expected " +
           ExitsText(expected.exits) + (text.empty() ? "" : "; ") + text;
  }
  if (text.empty()) return {};
  return ProgramFinding{FindingKind::kUnexpected, std::move(text)};
}

}  // namespace programs
}  // namespace cmapsim
