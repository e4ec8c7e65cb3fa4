#include <algorithm>
#include <cctype>
#include <cstring>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/value.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

bool IsPartOfWord(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

// Tells whether the digits of a negative number begin here: in "limit -7", but not in "pool-7".
bool FollowsMinus(const std::string& line, size_t at) {
  return std::isdigit(static_cast<unsigned char>(line[at])) != 0 && at > 0 && line[at - 1] == '-' &&
         (at == 1 || !IsPartOfWord(line[at - 2]));
}

// Tells whether the line has `text` as a separate word, outside of the key's name.
bool HasAsWord(std::string line, const std::string& key, const std::string& text) {
  if (text.empty()) return false;
  if (const size_t at = line.find(key); !key.empty() && at != line.npos) line.erase(at, key.size());
  for (size_t at = line.find(text); at != line.npos; at = line.find(text, at + 1)) {
    if (FollowsMinus(line, at)) continue;
    const size_t end = at + text.size();
    if ((at == 0 || !IsPartOfWord(line[at - 1])) &&
        (end == line.size() || !IsPartOfWord(line[end]))) {
      return true;
    }
  }
  return false;
}

template <typename T>
void AddNumber(const std::string& bytes, std::vector<std::string>& numbers) {
  if (bytes.size() < sizeof(T)) return;
  T number;
  std::memcpy(&number, bytes.data(), sizeof number);
  numbers.push_back(std::to_string(number));
}

// Returns the numbers that a program gets if it reads the bytes of a text as a number. One byte is
// too short to be a clear sign.
std::vector<std::string> BytesReadAsNumbers(std::string bytes) {
  if (bytes.size() < 2) return {};
  bytes.push_back('\0');
  std::vector<std::string> numbers;
  AddNumber<uint16_t>(bytes, numbers);
  AddNumber<uint32_t>(bytes, numbers);
  AddNumber<uint64_t>(bytes, numbers);
  return numbers;
}

// Returns the value as programs print it. Empty: programs print this type in different ways.
std::string TextOfValue(const Value& value) {
  switch (value.type) {
    case ValueType::kString:
      return value.bytes.substr(0, value.bytes.find('\0'));
    case ValueType::kBinary:
    case ValueType::kFloat:
    case ValueType::kDouble:
      return {};
    default:
      break;
  }
  const std::string typed = FormatValue(value);
  const size_t colon = typed.find(':');  // missing in a value of the wrong size
  return colon == typed.npos ? "" : typed.substr(colon + 1);
}

// Returns the key's value before the change: the last one that the baseline's plan sets.
const Value* LastPlannedValue(const Baseline& baseline, const Step& surprise) {
  const Value* value = nullptr;
  for (const Step& step : baseline.plan.steps) {
    if (step.op == Op::kSet && step.key == surprise.key && step.value) value = &*step.value;
  }
  return value;
}

// Returns the texts that the program got from libcmap, in order.
std::vector<std::string> StringsReceivedIn(std::string_view trace) {
  std::vector<std::string> texts;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '<' && line.mark != '!') continue;
    const auto value = ParseValue(FieldIn(line.rest, line.mark == '<' ? "value" : "new"));
    if (value && value->type == ValueType::kString) texts.emplace_back(value->bytes.c_str());
  }
  return texts;
}

// Finds a program that uses one buffer for several texts, and prints the rest of a longer one.
MaybeFinding JudgeReusedBuffer(const Baseline& baseline) {
  const std::vector<std::string> texts = StringsReceivedIn(baseline.run.trace);
  for (size_t i = 1; i < texts.size(); ++i) {
    const std::string& longer = texts[i - 1];
    const std::string& text = texts[i];
    if (text.empty() || longer.size() <= text.size() || longer.starts_with(text)) continue;
    const std::string mixed = text + longer.substr(text.size());
    if (std::find(texts.begin(), texts.end(), mixed) != texts.end()) continue;
    for (const auto& [line, count] : baseline.lines) {
      if (!HasAsWord(line, {}, mixed)) continue;
      return WrongAnswer(
          "the program prints " + QuotedLine(line) + " for the value \"" + text +
              "\": strings from cmap_get or a callback are not always null-terminated",
          "shown", line);
    }
  }
  return {};
}

// Returns the key's value before a change of the plan. Null: it is unknown.
const Value* ValueBeforeChange(const Plan& plan, const Step& change) {
  const Value* value = nullptr;
  for (const FirstKey& first : plan.added_keys) {
    if (first.key == change.key) value = &first.value;
  }
  for (const Step& step : plan.steps) {
    if (TimeOf(step) >= TimeOf(change) || step.key != change.key) continue;
    if (step.op == Op::kDelete) value = nullptr;
    if (step.op == Op::kSet && step.value) value = &*step.value;
  }
  return value;
}

}  // namespace

MaybeFinding JudgeShownValues(const Baseline& baseline) {
  for (const Step& step : baseline.plan.steps) {
    const Value* const before =
        step.op == Op::kSet ? ValueBeforeChange(baseline.plan, step) : nullptr;
    if (before == nullptr || !step.value || TextOfValue(*before) == TextOfValue(*step.value))
      continue;
    for (const Response& response : baseline.responses) {
      if (response.key != step.key || response.at_ns != TimeOf(step)) continue;
      const auto shows = [&](const std::string& text) {
        return std::ranges::find_if(response.lines, [&](const auto& one) {
          return HasAsWord(one.first, response.key, text);
        });
      };
      const auto old = shows(TextOfValue(*before));
      if (old == response.lines.end() || shows(TextOfValue(*step.value)) != response.lines.end())
        continue;
      // The program must have printed this line before, when the old value was new.
      if (CountOf(baseline.lines, old->first) < 2) continue;
      // Skip a line that does not depend on the map, because it has the old value only by chance.
      if (!baseline.statements.DependsOnMap(old->first)) continue;
      return WrongAnswer("when " + response.key + " changes from " + TextOfValue(*before) + " to " +
                             TextOfValue(*step.value) + ", the program prints the old value " +
                             QuotedLine(old->first) + " again",
                         "shown", old->first);
    }
  }
  return JudgeReusedBuffer(baseline);
}

MaybeFinding JudgeMisread(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  if (trial.steps.size() != 1 || !trial.steps.front().key) return {};
  const Step& surprise = trial.steps.front();
  if (!trial.faults.empty() && !(IsSlowCallback(trial) && surprise.value)) return {};
  const LineCounts output = baseline.OutputLines(run);
  const std::vector<std::string> added = MissingLines(output, baseline.OutputLines(baseline.run));
  if (surprise.op == Op::kDelete) {
    const Value* const before = LastPlannedValue(baseline, surprise);
    const std::string text = before == nullptr ? std::string() : TextOfValue(*before);
    for (const std::string& line : added) {
      // Report only a line that shows the old value, and that the baseline run has printed too.
      if (baseline.lines.count(line) == 0 || !HasAsWord(line, *surprise.key, text)) continue;
      return WrongAnswer("when " + *surprise.key +
                             " is deleted, the program prints the old value " + QuotedLine(line) +
                             " again",
                         {}, line);
    }
    return {};
  }
  if (!surprise.value || surprise.value->type != ValueType::kString) return {};
  for (const std::string& number : BytesReadAsNumbers(surprise.value->bytes)) {
    for (const std::string& line : added) {
      if (!HasAsWord(line, *surprise.key, number)) continue;
      return WrongAnswer(
          "the program misreads a string as a number, and prints " + QuotedLine(line), {}, line);
    }
  }
  return {};
}

}  // namespace programs
}  // namespace cmapsim
