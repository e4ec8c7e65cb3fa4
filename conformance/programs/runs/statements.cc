#include "conformance/programs/runs/statements.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/programs/runs/lines.h"
#include "conformance/programs/trials/steps.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kFrameLeast = 3;  // characters; lines that share fewer are different statements

// Returns the indices of the numbers that differ between two lines of one shape.
std::set<size_t> DifferingNumbers(const std::string& a, const std::string& b) {
  const LineShape one = ShapeOf(a);
  const LineShape other = ShapeOf(b);
  std::set<size_t> differing;
  for (size_t i = 0; i < one.numbers.size(); ++i) {
    if (one.numbers[i] != other.numbers[i]) differing.insert(i);
  }
  return differing;
}

std::pair<std::string, std::string> CommonPrefixAndSuffix(const std::string& a,
                                                          const std::string& b) {
  const size_t most = std::min(a.size(), b.size());
  size_t begin = 0;
  while (begin < most && a[begin] == b[begin]) ++begin;
  size_t end = 0;
  while (end < most - begin && a[a.size() - 1 - end] == b[b.size() - 1 - end]) ++end;
  return {a.substr(0, begin), a.substr(a.size() - end)};
}

// Tells whether a number stands alone, and not in a name such as "ring0" or "node.1".
bool IsStandaloneNumber(const std::string& line, std::string_view number) {
  const auto at = static_cast<size_t>(number.data() - line.data());
  return at == 0 || (std::isalpha(static_cast<unsigned char>(line[at - 1])) == 0 &&
                     line[at - 1] != '_' && line[at - 1] != '.');
}

constexpr size_t kKeysMost = 400;

// Returns the keys of which the program learns, without those that it changes itself.
std::set<std::string> KeysRead(const History& history) {
  std::set<std::string> read;
  for (const Callback& one : history.callbacks) read.insert(ParseTraceKey(one.name).value_or(""));
  for (const Call& call : history.calls) {
    if (call.Finds()) read.insert(call.key);
  }
  for (const Call& call : history.calls) {
    if (call.Changes()) read.erase(call.key);
  }
  read.erase("");
  return read;
}

class MapMaker {
 public:
  MapMaker(const Plan& plan, const ProgramOutcome& run)
      : plan_(plan), keys_(KeysRead(run.history())) {
    for (FirstKey& one : KeysAtEnd(run)) values_.emplace(std::move(one.key), std::move(one.value));
    for (const Step& step : plan.steps) {
      if (IsChange(step) && step.key) changed_.insert(*step.key);
    }
    for (const FirstKey& first : plan.keys.value_or(std::vector<FirstKey>())) {
      given_.insert(first.key);
    }
    for (const FirstKey& first : plan.added_keys) given_.insert(first.key);
  }

  [[nodiscard]] Plan WithOtherValues() const {
    Plan other = plan_;
    const auto change = [&](std::vector<FirstKey>& firsts) {
      for (FirstKey& first : firsts) {
        if (keys_.count(first.key) != 0) first.value = OtherValue(first.value);
      }
    };
    if (other.keys) change(*other.keys);
    change(other.added_keys);
    for (Step& step : other.steps) {
      if (step.op == Op::kSet && step.value) step.value = OtherValue(*step.value);
    }
    AddSteps(Op::kSet, other);
    return other;
  }

  [[nodiscard]] Plan WithoutKeys() const {
    Plan other = plan_;
    const auto read = [&](const FirstKey& first) { return keys_.count(first.key) != 0; };
    if (other.keys) std::erase_if(*other.keys, read);
    std::erase_if(other.added_keys, read);
    AddSteps(Op::kDelete, other);
    return other;
  }

 private:
  // Changes the keys that the plan does not name, before the program begins.
  void AddSteps(Op op, Plan& plan) const {
    std::vector<Step> steps;
    for (const std::string& key : keys_) {
      const auto value = values_.find(key);
      if (value == values_.end() || given_.count(key) != 0 || changed_.count(key) != 0) continue;
      if (steps.size() == kKeysMost) break;
      steps.push_back(ChangeAt(
          key, op == Op::kSet ? std::optional(OtherValue(value->second)) : std::nullopt, 0));
      steps.back().map = MapOfKey(key);
    }
    plan.steps.insert(plan.steps.begin(), steps.begin(), steps.end());
    NumberSteps(plan);
  }

  const Plan& plan_;
  const std::set<std::string> keys_;
  std::map<std::string, Value> values_;  // at the end of the run
  std::set<std::string> changed_;        // keys that steps of the plan change
  std::set<std::string> given_;          // the plan's initial keys
};

}  // namespace

MapDependentLines::MapDependentLines(LineCounts usual) : usual_(std::move(usual)) {
  for (const auto& [line, count] : usual_) shapes_[ShapeOf(line).text].push_back(line);
}

void MapDependentLines::Compare(const LineCounts& other) {
  std::vector<std::string> gone = MissingLines(usual_, other);
  std::vector<std::string> come = MissingLines(other, usual_);
  of_map_.insert(gone.begin(), gone.end());
  of_map_.insert(come.begin(), come.end());
  for (const std::string& line : come) shapes_[ShapeOf(line).text].push_back(line);
  // Pair each vanished line with a new line of its shape. In unpaired lines, a text has changed.
  std::vector<std::string> texts;
  for (const std::string& line : gone) {
    const std::string shape = ShapeOf(line).text;
    const auto similar = std::ranges::find_if(
        come, [&shape](const std::string& one) { return ShapeOf(one).text == shape; });
    if (similar == come.end()) {
      texts.push_back(line);
      continue;
    }
    numbers_[shape].merge(DifferingNumbers(line, *similar));
    come.erase(similar);
  }
  for (size_t i = 0; i < std::min(texts.size(), come.size()); ++i) {
    auto frame = CommonPrefixAndSuffix(texts[i], come[i]);
    if (frame.first.size() + frame.second.size() >= kFrameLeast)
      frames_.push_back(std::move(frame));
  }
}

bool MapDependentLines::DependsOnMap(const std::string& line) const {
  if (of_map_.count(line) != 0) return true;
  if (usual_.count(line) != 0) return false;
  const std::string shape = ShapeOf(line).text;
  const auto same = shapes_.find(shape);
  if (same != shapes_.end()) {
    const auto numbers = numbers_.find(shape);
    return std::ranges::none_of(same->second, [&](const std::string& one) {
      const std::set<size_t> differing = DifferingNumbers(line, one);
      return std::ranges::none_of(differing, [&](size_t i) {
        return numbers != numbers_.end() && numbers->second.count(i) != 0;
      });
    });
  }
  return std::ranges::any_of(frames_, [&line](const auto& frame) {
    return line.size() >= frame.first.size() + frame.second.size() &&
           line.starts_with(frame.first) && line.ends_with(frame.second);
  });
}

VaryingNumbers MapDependentLines::Counters() const {
  std::map<std::string, std::vector<std::string>> usual;
  for (const auto& [line, count] : usual_) usual[ShapeOf(line).text].push_back(line);
  VaryingNumbers counters;
  for (const auto& [shape, lines] : usual) {
    const auto of_map = numbers_.find(shape);
    const std::vector<std::string_view> numbers = ShapeOf(lines.front()).numbers;
    for (size_t i = 0; i < numbers.size(); ++i) {
      if (of_map != numbers_.end() && of_map->second.count(i) != 0) continue;
      if (!IsStandaloneNumber(lines.front(), numbers[i])) continue;
      VaryingNumbers more = counters;
      more.Add(shape, i);
      std::set<std::string> masked;
      for (const std::string& line : lines) masked.insert(more.Masked(line));
      if (masked.size() == lines.size()) counters = std::move(more);
    }
  }
  return counters;
}

Value OtherValue(const Value& value) {
  Value other = value;
  if (value.type != ValueType::kString && value.type != ValueType::kBinary) {
    if (!other.bytes.empty()) other.bytes[0] = static_cast<char>(other.bytes[0] ^ 1);
    return other;
  }
  for (char& c : other.bytes) {
    if (std::isalnum(static_cast<unsigned char>(c)) == 0) continue;
    c = c == '9' ? '0' : c == 'z' ? 'a' : c == 'Z' ? 'A' : static_cast<char>(c + 1);
  }
  return other;
}

std::vector<Plan> OtherMaps(const Plan& plan, const ProgramOutcome& run) {
  const MapMaker maker(plan, run);
  return {maker.WithOtherValues(), maker.WithoutKeys()};
}

Value SecondValue(const Plan& plan, const std::string& key, const Value& last) {
  const auto fits = [&last](const Value& value) {
    return value.type == last.type && value != last;
  };
  for (const FirstKey& first : plan.added_keys) {
    if (first.key == key && fits(first.value)) return first.value;
  }
  for (const Step& step : plan.steps) {
    if (step.op == Op::kSet && step.key == key && step.value && fits(*step.value)) {
      return *step.value;
    }
  }
  return OtherValue(last);
}

}  // namespace programs
}  // namespace cmapsim
