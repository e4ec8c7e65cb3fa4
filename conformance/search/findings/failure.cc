#include "conformance/search/findings/failure.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "conformance/judge/function_clauses.h"
#include "conformance/judge/history.h"
#include "conformance/judge/observation_text.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "sim/core/lists.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr size_t kLinesBefore = 12;  // of the plan, before the failing step
constexpr size_t kLinesAfter = 3;
constexpr size_t kLinesOfEachPart = 4;  // the first of the keys, faults, steps and tasks
constexpr size_t kCallbacksShown = 3;   // the last ones of a call
constexpr size_t kOutputLines = 8;
constexpr size_t kFramesShown = 8;
constexpr size_t kBriefFramesShown = 3;

// A value may have thousands of bytes.
std::string AbbreviateLongWords(std::string_view line) {
  constexpr size_t kEnds = 32;
  std::string text;
  for (const std::string_view word : SplitAt(line, ' ')) {
    text += word.size() <= 3 * kEnds
                ? fmt::format("{} ", word)
                : fmt::format("{}[{} more]{} ", word.substr(0, kEnds), word.size() - 2 * kEnds,
                              word.substr(word.size() - kEnds));
  }
  return text.erase(text.find_last_not_of(' ') + 1);
}

std::string FieldsOf(const TraceEvent& event) {
  std::string text;
  for (const TraceField& field : event.fields) {
    if (!field.name.empty()) text += fmt::format(" {}={}", field.name, field.value);
  }
  return text;
}

// A callback's step can run several times. Without a step, the last call that had a fault is taken.
const Operation* FailingCall(const History& history, const Observation& seen) {
  const Operation* found = nullptr;
  for (const Operation& call : history.operations) {
    if (seen.step >= 0 ? call.step->id != seen.step : call.hits.faults.empty()) continue;
    if (std::cmp_equal(call.index.number(), seen.operation)) return &call;
    found = &call;
  }
  return found;
}

std::string EndingText(const History& history) {
  return fmt::format("{} {}", EndingName(history.ending.value_or(EndingKind::kFinished)),
                     history.ending_detail);
}

// Whether the call has not returned, and that is the failure. A dispatch may rightly go on waiting
// after a wrong callback.
bool FailsToReturn(const History& history, const Operation& call, const Observation& seen) {
  const bool waits =
      history.ending == EndingKind::kDeadlock || history.ending == EndingKind::kStall;
  return call.returned == kNotReturned && !(waits && seen.aspect == ObservationTopic::kCallback);
}

std::string HeadlineOf(const History& history, const Operation* call, const Observation& seen) {
  if (seen.aspect == ObservationTopic::kLeftovers)
    return "after the last cmap_finalize: " + seen.outcome;
  if (seen.clause == id::undocumented_shutdown ||
      seen.clause == id::undocumented_dispatch_cancelled)
    return seen.detail;
  if (call == nullptr && seen.clause == id::undocumented_recorded_runs)
    return "the trace differs from the recorded trace of corosync";
  if (call == nullptr) return "the outcome of the whole plan is " + seen.outcome;
  const Step& step = *call->step;
  std::string text = NameOfCall(step.op);
  if (step.op == Op::kDispatch) text += "(" + DispatchModeName(step.mode) + ")";
  if (FailsToReturn(history, *call, seen)) {
    return text + (history.ending == EndingKind::kCrash
                       ? fmt::format(" crashes with {}", history.ending_detail)
                   : history.ending == EndingKind::kExit
                       ? " terminates the process: " + EndingText(history)
                       : " never returns: " + EndingText(history));
  }
  if (call->returned == kNotReturned) return text + ": " + DepartureText(seen);
  text += fmt::format(" returns {}", call->result);
  if (step.op == Op::kDispatch) text += " after " + Count(call->callbacks, "callback");
  if (call->Took() >= kSecond) text += " (it took " + FormatDuration(call->Took()) + ")";
  const std::string outputs = FieldsOf(*call->outputs);
  if (!outputs.empty()) text += " with" + outputs;
  if (seen.adds_to_outcome && !seen.outcome.starts_with(call->result))
    return text + ": " + seen.outcome;
  // Append the departure if it is about something other than the result, such as a callback.
  return seen.aspect == ObservationTopic::kResult ? text : text + ": " + DepartureText(seen);
}

std::string ExpectedText(Observation seen) {
  // The headline already names the injected fault, so do not repeat it.
  seen.suspects.clear();
  const Expectation* const recorded = CorosyncExpectations().Find(seen.clause, seen.situation);
  if (seen.conformity == Conformity::kUndocumented && recorded != nullptr) {
    seen.detail = fmt::format("expected \"{}\" (as in corosync), got \"{}\"{}{}",
                              fmt::join(recorded->accept, "\" or \""), seen.outcome,
                              seen.detail.empty() ? "" : ": ", seen.detail);
  }
  return Describe(seen);
}

// A clause expects its usual result, although a failed call of the C library allows some errors.
std::string AllowedErrorsText(const Operation& call) {
  if (call.Ok() || call.excuse != Excuse::kNone) return {};
  constexpr int64_t kLastCode = 100;  // CS_ERR_SECURITY
  std::string codes;
  for (int64_t code = 2; code <= kLastCode; ++code) {
    const std::string name = CsErrorName(code);
    const Excuse excuse = ExcuseFor(call.hits, name);
    if (excuse == Excuse::kNoEffect || excuse == Excuse::kOpenEffect) AddListed(codes, name);
  }
  return codes.empty() ? "" : "; also acceptable after this fault: " + codes;
}

// Returns what came of the call: a comment for its line, and one for each of its last callbacks.
std::vector<std::string> ResultsOf(const History& history, const Operation& call) {
  std::vector<std::string> lines = {call.returned == kNotReturned
                                        ? EndingText(history)
                                        : std::string(call.result) + FieldsOf(*call.outputs)};
  if (call.ByOther() && call.Ok()) return {};
  if (call.Took() > 0) lines[0] += ", after " + FormatDuration(call.Took());
  for (const Hit& hit :
       std::span(call.hits.faults).first(std::min<size_t>(call.hits.faults.size(), 2)))
    lines[0] +=
        fmt::format(", hit by {}", history.moments[static_cast<size_t>(hit.line)].event->word);
  if (call.hits.Has(DispatchRow::kSignal)) lines[0] += ", interrupted by a signal";
  if (std::cmp_greater(call.callbacks, kCallbacksShown))
    lines[0] +=
        fmt::format(", {} callbacks (the last {} are shown)", call.callbacks, kCallbacksShown);
  for (const Moment& moment : history.moments) {
    if (moment.kind != Moment::Kind::kCallback || moment.operation != call.index) continue;
    if (lines.size() > kCallbacksShown) lines.erase(lines.begin() + 1);
    lines.push_back("callback" + FieldsOf(*moment.event) +
                    (moment.step == nullptr ? " user_data=unknown" : ""));
  }
  return lines;
}

// Returns the plan's lines from its keys on, with one line for each step, also of callbacks and
// tasks. The steps are written in the order of their ids.
std::vector<std::string> LinesOfPlan(const Plan& plan) {
  constexpr std::string_view kStep = "{op: ";
  std::vector<std::string> lines;
  for (const std::string& line : SplitLines(FormatPlan(plan))) {
    if (lines.empty() && !line.ends_with(':')) continue;
    for (size_t begin = 0, end = 0; begin < line.size(); begin = end) {
      end = std::min(line.find(kStep, begin + sizeof "  - "), line.size());
      const std::string_view before = std::string_view(line).substr(0, begin);
      const auto depth = static_cast<size_t>(std::max<ptrdiff_t>(
          0, std::ranges::count(before, '{') - std::ranges::count(before, '}')));
      lines.push_back(std::string(begin == 0 ? 0 : 4 + 2 * depth, ' ') +
                      line.substr(begin, end - begin));
    }
  }
  return lines;
}

void AddSteps(const Plan& plan, const History& history, const Operation* failing,
              const std::string& expected, Failure& failure) {
  const std::vector<std::string> lines = LinesOfPlan(plan);
  std::vector<size_t> line_of_step;
  for (size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].find("{op: ") != std::string::npos) line_of_step.push_back(i);
  }
  std::vector<const Operation*> calls(lines.size());
  for (const Operation& call : history.operations) {
    const Operation*& shown = calls[line_of_step[static_cast<size_t>(call.step->id)]];
    if (shown == nullptr || shown != failing) shown = &call;
  }
  const size_t marked =
      failing == nullptr ? lines.size() - 1 : line_of_step[static_cast<size_t>(failing->step->id)];
  for (size_t i = 0, part = 0, left_out = 0; i < lines.size(); ++i) {
    if (!lines[i].starts_with(' ')) part = i;
    if (i > part + kLinesOfEachPart && (i + kLinesBefore < marked || i > marked + kLinesAfter)) {
      if (left_out++ == 0) failure.steps.emplace_back();
      failure.steps.back() = "  # " + Count(left_out, "more line");
      continue;
    }
    left_out = 0;
    const std::vector<std::string> results =
        calls[i] ? ResultsOf(history, *calls[i]) : std::vector<std::string>();
    failure.steps.push_back(
        AbbreviateLongWords(lines[i] + (results.empty() ? "" : "  # " + results[0])));
    if (i == marked) {
      failure.marked = failure.steps.size() - 1;
      if (failing != nullptr) failure.steps.back()[0] = '>';
      failure.steps.push_back("  ^ " + AbbreviateLongWords(expected));
    }
    for (size_t k = 1; k < results.size(); ++k)
      failure.steps.push_back("      # " + AbbreviateLongWords(results[k]));
  }
}

// Leaves out the frames that Rust prints behind the message of a panic, and the routine lines of
// corosync's log. Both would push out the lines that matter.
std::vector<std::string> LastLines(std::string_view output) {
  std::vector<std::string> lines;
  bool is_backtrace = false;
  for (const std::string& line : SplitLines(output)) {
    is_backtrace = line == "stack backtrace:" || (is_backtrace && line.starts_with(' '));
    const bool is_routine =
        line.find(" info    [") != line.npos || line.find(" notice  [") != line.npos;
    if (is_backtrace || is_routine || line.empty()) continue;
    if (lines.size() == kOutputLines) lines.erase(lines.begin());
    constexpr size_t kLongest = 400;
    std::string& kept = lines.emplace_back(line.substr(0, kLongest));
    std::ranges::replace_if(
        kept, [](char c) { return c >= 0 && c < ' ' && c != '\t'; }, '?');
  }
  return lines;
}

}  // namespace

bool Failure::CrashesAtSamePlaceAs(const Failure& other) const {
  // Compare three frames, because one may be abort, and one a helper with many callers.
  constexpr size_t kFrames = 3;
  return output == other.output && stack.size() >= kFrames && other.stack.size() >= kFrames &&
         std::equal(stack.begin(), stack.begin() + kFrames, other.stack.begin());
}

std::string Failure::Text(std::string_view indent, bool is_brief) const {
  std::string text;
  const auto add = [&](std::string_view title, std::span<const std::string> lines, size_t most) {
    if (!title.empty() && !lines.empty()) text += fmt::format("{}{}\n", indent, title);
    for (const std::string& line : lines.first(std::min(lines.size(), most)))
      text += fmt::format("{}{}{}\n", indent, title.empty() ? "" : "  ", line);
  };
  if (!is_brief && !promise.empty()) text += fmt::format("{}clause: {}\n", indent, promise);
  add("", std::span(steps).subspan(is_brief ? marked : 0), is_brief ? 2 : SIZE_MAX);
  add("last output:", output, SIZE_MAX);
  add("stack:", stack, is_brief ? kBriefFramesShown : kFramesShown);
  return text;
}

Failure FailureOf(const Plan& plan, std::string_view trace, const Observation& seen,
                  std::string_view output) {
  const auto events = ParseTrace(trace).value_or(std::vector<TraceEvent>());
  const History history = ReadHistory(PlanSteps(plan), plan.faults, events);
  const Operation* const call = FailingCall(history, seen);
  Failure failure = {AbbreviateLongWords(HeadlineOf(history, call, seen))};
  if (!seen.suspects.empty()) failure.headline += ", after " + seen.suspects[0].fault.Sentence();
  const Clause* const clause = ClauseRegister::Get().Find(seen.clause);
  // Do not quote the clause if it only promises that the function succeeds, or if the run crashed.
  if (clause != nullptr && !seen.clause.ends_with(".returns") &&
      history.ending != EndingKind::kCrash)
    failure.promise = clause->text;
  std::string expected = ExpectedText(seen);
  if (call != nullptr && FailsToReturn(history, *call, seen) &&
      seen.conformity == Conformity::kDeparts)
    expected += "; expected the call to return";
  if (call != nullptr && call->returned != kNotReturned) expected += AllowedErrorsText(*call);
  AddSteps(plan, history, call, expected, failure);
  failure.output = LastLines(output);
  return failure;
}

}  // namespace search
}  // namespace cmapsim
