#include "testing/unit/trace_excerpt.h"

#include <algorithm>
#include <map>
#include <vector>

#include "sim/core/text.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr size_t kLastLines = 40;
// Of equal events, as in a loop that retries, the report shows this many and the last one.
constexpr size_t kMostRepeats = 3;

// A step, an injection outside any call, or a call with its injections and its result.
struct TracedEvent {
  std::vector<size_t> lines;  // indices, in order
  bool may_be_cause = true;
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
      events[open_calls.back()].may_be_cause = true;
    } else if (line.mark == '*' || line.mark == '@') {
      events.push_back({{i}});
    }
  }
  std::erase_if(events, [](const TracedEvent& event) { return !event.may_be_cause; });
  return events;
}

class Excerpt {
 public:
  Excerpt(std::string_view trace, std::string_view steps) {
    while (!trace.empty()) {
      if (const TraceLine line = TakeLine(trace); line.mark != '|') lines_.push_back(line);
    }
    first_of_end_ = lines_.size() - std::min(lines_.size(), kLastLines);
    while (!steps.empty()) {
      std::string_view line = TakeTo(steps, "\n");
      const std::string_view step = TakeWord(line);
      arguments_[step] = line;
    }
  }

  [[nodiscard]] std::string Text() const {
    std::string text;
    for (const auto& [line, remark] : EarlierLines()) text += "  " + TextOf(line) + remark + "\n";
    if (!text.empty()) text.insert(0, "Earlier faults, changes and errors:\n");
    text += first_of_end_ > 0 ? "The end of the trace:\n  ...\n" : "The end of the trace:\n";
    for (size_t i = first_of_end_; i < lines_.size(); ++i) text += "  " + TextOf(i) + "\n";
    return text;
  }

 private:
  [[nodiscard]] std::string TextOf(size_t index) const {
    const TraceLine& line = lines_[index];
    const auto found = line.mark == '@' ? arguments_.find(line.Word(0)) : arguments_.end();
    if (found == arguments_.end() || found->second.empty()) return std::string(line.text);
    return std::string(line.text) + " " + std::string(found->second);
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

  // The indices of the lines to show before the end of the trace, each with a remark or none.
  [[nodiscard]] std::map<size_t, std::string> EarlierLines() const {
    const std::vector<TracedEvent> events = PossibleCauses(lines_);
    std::map<std::string, std::vector<const TracedEvent*>> repeats;
    for (const TracedEvent& event : events) {
      if (event.lines.front() < first_of_end_) repeats[IdentityOf(event)].push_back(&event);
    }
    std::map<size_t, std::string> shown;
    for (const auto& [identity, equal] : repeats) {
      for (size_t i = 0; i < equal.size(); ++i) {
        if (i >= kMostRepeats && i + 1 < equal.size()) continue;
        for (const size_t line : equal[i]->lines) {
          if (line < first_of_end_) shown.try_emplace(line);
        }
      }
      if (equal.size() <= kMostRepeats + 1) continue;
      shown[equal.back()->lines.front()] = "  (last of " + Count(equal.size(), "occurrence") + ")";
    }
    return shown;
  }

  std::vector<TraceLine> lines_;  // of the API level
  size_t first_of_end_;
  std::map<std::string_view, std::string_view> arguments_;  // by the number of a step
};

void AppendSetting(std::string_view key, const Value* value, std::string& text) {
  AppendTraceKey(key, text += " key=");
  if (value != nullptr) AppendTraceValue(value->type, value->bytes, text += " value=");
}

}  // namespace

std::string ArgumentsOfStep(const Step& step) {
  std::string text = std::to_string(step.id);
  if (step.key) AppendSetting(*step.key, step.value ? &*step.value : nullptr, text);
  for (const FirstKey& one : step.keys) AppendSetting(one.key, &one.value, text);
  for (const std::string& key : step.deleted) AppendTraceKey(key, text += " deleted=");
  if (step.op == Op::kService) text.append(" action=").append(ServiceActionName(step.action));
  if (step.op == Op::kSignal) text += " signal=" + SignalName(step.signal);
  if (step.op == Op::kMember)
    text +=
        " node=" + std::to_string(step.node) + (step.joined ? " status=joined" : " status=left");
  return text + "\n";
}

std::string TraceExcerpt(std::string_view trace, std::string_view steps) {
  return Excerpt(trace, steps).Text();
}

}  // namespace unit
}  // namespace cmapsim
