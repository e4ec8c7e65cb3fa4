#include "sim/runtime/report/failure_report.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_forms.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace runtime {
namespace {

constexpr size_t kLastLines = 40;
// Lines of the host level are shown only among these, so that they do not crowd out libcmap calls.
constexpr size_t kLastLinesOfAnyLevel = 6;
// Of the events without a fault, the report shows at most the first and the last half of these.
constexpr size_t kMostEvents = 100;
// Of equal events, as in a loop that retries, the report shows this many and the last one.
constexpr size_t kMostRepeats = 3;

// A step, an injection outside any call, or a call with its injections and its result.
struct TracedEvent {
  std::vector<size_t> lines;  // indices, in order
  bool may_be_cause = true;
  bool has_fault = false;
};

// CS_ERR_NO_SECTIONS is the normal end of an iteration.
bool IsErrorResult(std::string_view result) {
  return result != "CS_OK" && result != "CS_ERR_NO_SECTIONS";
}

std::vector<TracedEvent> PossibleCauses(const std::vector<TraceLine>& lines) {
  std::vector<TracedEvent> events;
  std::vector<size_t> open_calls;  // indices of events
  for (size_t i = 0; i < lines.size(); ++i) {
    const TraceLine& line = lines[i];
    if (line.mark == '>') {
      const auto op = ParseOp(line.Word(1));
      open_calls.push_back(events.size());
      events.push_back({{i}, op && ChangesKey(*op)});
    } else if (line.mark == '<') {
      const auto call = std::ranges::find(open_calls, line.Word(0), [&](size_t event) {
        return lines[events[event].lines.front()].Word(0);
      });
      if (call == open_calls.end()) continue;
      events[*call].lines.push_back(i);
      events[*call].may_be_cause |= IsErrorResult(line.Word(1));
      open_calls.erase(call);
    } else if (line.mark == '*' && !open_calls.empty()) {
      events[open_calls.back()].lines.push_back(i);
      events[open_calls.back()].may_be_cause = events[open_calls.back()].has_fault = true;
    } else if (line.mark == '*' || line.mark == '@') {
      events.push_back({.lines = {i}, .has_fault = line.mark == '*'});
    }
  }
  std::erase_if(events, [](const TracedEvent& event) { return !event.may_be_cause; });
  return events;
}

void AppendSetting(std::string_view key, const Value* value, std::string& text) {
  AppendTraceKey(key, text += " key=");
  if (value != nullptr) AppendTraceValue(value->type, value->bytes, text += " value=");
}

// The trace has only a step's operation and result.
std::string ArgumentsOfStep(const Step& step) {
  std::string text;
  if (step.key) AppendSetting(*step.key, step.value ? &*step.value : nullptr, text);
  for (const FirstKey& one : step.keys) AppendSetting(one.key, &one.value, text);
  for (const std::string& key : step.deleted) AppendTraceKey(key, text += " deleted=");
  if (step.op == Op::kService) text.append(" action=").append(ServiceActionName(step.action));
  if (step.op == Op::kSignal) text += " signal=" + SignalName(step.signal);
  if (IsOfGroupPeer(step.op)) text += " process=" + std::to_string(step.peer);
  if (step.node != 0) text += " node=" + std::to_string(step.node);
  if (step.op == Op::kMember) text += step.joined ? " status=joined" : " status=left";
  if (step.op == Op::kCut) text += " nodes=" + form::Partitions::Text(step.partitions);
  if (step.op == Op::kJoinGroup) AppendTraceKey(step.bytes, text += " cpg_group=");
  if (step.op == Op::kSay) text += " len=" + std::to_string(step.bytes.size());
  return text;
}

// The lines of the API level, and those of the host level among the very last ones.
std::vector<TraceLine> LinesForReport(std::string_view trace) {
  constexpr std::string_view kSummary[] = {"counts", "reached", "struck-at", "left"};
  std::vector<TraceLine> lines;
  while (!trace.empty()) {
    const TraceLine line = TakeLastLine(trace);
    if (line.mark != '|' ||
        (lines.size() < kLastLinesOfAnyLevel && std::ranges::count(kSummary, line.Word(0)) == 0))
      lines.push_back(line);
  }
  std::ranges::reverse(lines);
  return lines;
}

class Excerpt {
 public:
  Excerpt(std::string_view trace, const Plan& plan)
      : lines_(LinesForReport(trace)),
        first_of_end_(lines_.size() - std::min(lines_.size(), kLastLines)) {
    for (const Step& step : plan.steps) steps_[step.id] = &step;
  }

  [[nodiscard]] std::string Text() const {
    std::string text;
    for (const auto& [index, line] : EarlierLines()) text += "  " + line + "\n";
    if (!text.empty()) text.insert(0, "Earlier faults, changes and errors:\n");
    text += first_of_end_ > 0 ? "The end of the trace:\n  ...\n" : "The end of the trace:\n";
    for (size_t i = first_of_end_; i < lines_.size(); ++i) text += "  " + TextOf(i) + "\n";
    return text;
  }

 private:
  [[nodiscard]] std::string TextOf(size_t index) const {
    const TraceLine& line = lines_[index];
    const auto id = line.mark == '@' ? ParseNumber<int32_t>(line.Word(0)) : std::nullopt;
    const auto found = id ? steps_.find(*id) : steps_.end();
    return std::string(line.text) + (found == steps_.end() ? "" : ArgumentsOfStep(*found->second));
  }

  // The event's text without the times and counters in which its repetitions differ.
  [[nodiscard]] std::string IdentityOf(const TracedEvent& event) const {
    std::string identity;
    for (const size_t index : event.lines) {
      const std::string text = TextOf(index);
      std::string_view rest = text;
      TakeWord(rest);
      if (TakeWord(rest) != "*") TakeWord(rest);
      while (!rest.empty()) {
        const std::string_view word = TakeWord(rest);
        if (!word.starts_with("nth=")) identity.append(word) += ' ';
      }
    }
    return identity;
  }

  // The events before the end of the trace, each with the number of equal ones if it stands for
  // those that are left out. The key is the index of the first line.
  [[nodiscard]] auto EarlierEvents() const {
    std::map<std::string, std::vector<TracedEvent>> repeats;
    for (const TracedEvent& event : PossibleCauses(lines_)) {
      if (event.lines.front() < first_of_end_) repeats[IdentityOf(event)].push_back(event);
    }
    std::map<size_t, std::pair<TracedEvent, size_t>> shown;
    for (const auto& [identity, equal] : repeats) {
      for (size_t i = 0; i < equal.size(); ++i) {
        if (i >= kMostRepeats && i + 1 < equal.size()) continue;
        shown[equal[i].lines.front()] = {equal[i], i > kMostRepeats ? equal.size() : 0};
      }
    }
    return shown;
  }

  // The texts of the lines to show before the end of the trace, by their indices.
  [[nodiscard]] std::map<size_t, std::string> EarlierLines() const {
    const auto events = EarlierEvents();
    const auto plain = static_cast<size_t>(
        std::ranges::count_if(events, [](const auto& one) { return !one.second.first.has_fault; }));
    std::map<size_t, std::string> shown;
    size_t number = 0;
    for (const auto& [first, one] : events) {
      const auto& [event, occurrences] = one;
      if (!event.has_fault && ++number > kMostEvents / 2 && number + kMostEvents / 2 <= plain) {
        if (number == kMostEvents / 2 + 1)
          shown[first] = "... (" + Count(plain - kMostEvents, "more event") + " without a fault)";
        continue;
      }
      for (const size_t line : event.lines) {
        if (line < first_of_end_) shown[line] = TextOf(line);
      }
      if (occurrences > 0) shown[first] += "  (last of " + Count(occurrences, "occurrence") + ")";
    }
    return shown;
  }

  const std::vector<TraceLine> lines_;
  const size_t first_of_end_;
  std::map<int32_t, const Step*> steps_;  // by id
};

}  // namespace

std::string FailureReport(std::string_view trace, const Plan& plan,
                          const std::vector<std::string>& beyond_plan) {
  std::string text = Excerpt(trace, plan).Text() +
                     "The plan, for `cmapsim run --plan=FILE -- PROGRAM`:\n---\n" +
                     FormatGeneratedPlan(plan);
  for (const std::string& fact : beyond_plan) text += "# Not in the plan: " + fact + ".\n";
  if (plan.transport == Transport::kSocket && !plan.steps.empty() &&
      plan.steps.back().op == Op::kService && plan.steps.back().action == ServiceAction::kKill) {
    text +=
        "# With `cmapsim run`, the program detects the final `kill` step only if you set "
        "`transport: shm`.\n";
  }
  return text + "...\n";
}

}  // namespace runtime
}  // namespace cmapsim
