#include "sim/cluster/trace/events.h"

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace trace {
namespace {

struct StringField {
  std::string* value;
  std::string_view end;
  bool is_text;
};

// Copies the numbers of an event from or to its fields, and lists its strings.
struct EventFields {
  bool is_read = false;
  std::vector<int64_t> numbers = {};
  size_t used = 0;  // of the numbers
  std::vector<StringField> strings = {};

  template <typename Type>
  void Number(Type& field, bool is_extra) {
    if (is_read) {
      field = static_cast<Type>(used < numbers.size() ? numbers[used++] : 0);
    } else if (numbers.emplace_back(static_cast<int64_t>(field)) != 0 || !is_extra) {
      used = numbers.size();
    }
  }
  void Numbers(std::vector<int64_t>& field) {
    if (is_read) field.resize(numbers.size() - used);
    for (int64_t& number : field) Number(number, false);
  }
};

struct EventRow {
  std::string_view word;
  ClusterEvent (*make)(TimeAndNode);
  void (*visit)(std::any&, EventFields&);
};

#define NUMBER(type, name) all.Number(event.name, false);
#define EXTRA(type, name) all.Number(event.name, true);
#define NUMBERS(name) all.Numbers(event.name);
#define NAME(name, end) all.strings.push_back({&event.name, end, false});
#define TEXT(name, end) all.strings.push_back({&event.name, end, true});
#define DERIVED(name)
#define EVENT(name, word, fields)                                           \
  {word, [](TimeAndNode where) { return ClusterEvent(where, ev::name()); }, \
   [](std::any& any, [[maybe_unused]] EventFields& all) {                   \
     [[maybe_unused]] auto& event = std::any_cast<ev::name&>(any);          \
     fields                                                                 \
   }},
constexpr EventRow kEventRows[] = {
#include "sim/cluster/trace/events.inc"
};

const EventRow& RowOf(EventKind kind) { return kEventRows[static_cast<size_t>(kind)]; }

}  // namespace

void ClusterEvent::ChangeTexts(const std::function<void(std::string&)>& change) {
  EventFields all;
  RowOf(kind).visit(fields, all);
  for (const StringField& field : all.strings) {
    if (field.is_text) change(*field.value);
  }
}

std::string FormatEvent(ClusterEvent event) {
  EventFields all;
  RowOf(event.kind).visit(event.fields, all);
  std::string line = std::to_string(event.at) + " " + std::to_string(event.node) + " ";
  line += RowOf(event.kind).word;
  if (const auto* entered = event.If<ev::Phase>(); entered && entered->phase < Phase::kNone)
    return line.append(" : ").append(kPhaseNames[static_cast<size_t>(entered->phase)]) + "\n";
  for (size_t i = 0; i < all.used; ++i) AppendNumber(all.numbers[i], line.append(" "));
  if (std::ranges::any_of(all.strings, [](auto& field) { return !field.value->empty(); })) {
    line += " : ";
    for (const StringField& field : all.strings) line.append(*field.value).append(field.end);
  }
  std::replace(line.begin(), line.end(), '\n', ' ');
  return line + "\n";
}

std::optional<ClusterEvent> ParseEvent(std::string_view line) {
  const auto at = ParseNumber<Nanos>(TakeTo(line, " "));
  const auto node = ParseNumber<int>(TakeTo(line, " "));
  const EventRow* const row = std::ranges::find(kEventRows, TakeTo(line, " "), &EventRow::word);
  if (!at || !node || *node < kNoNode || *node > kStranger || row == std::end(kEventRows))
    return {};
  EventFields all = {.is_read = true};
  while (!line.empty() && !line.starts_with(": ")) {
    const auto number = ParseNumber<int64_t>(TakeTo(line, " "));
    if (!number) return {};
    all.numbers.push_back(*number);
  }
  if (!line.empty()) line.remove_prefix(2);
  ClusterEvent event = row->make({*at, *node});
  if (event.kind == EventKind::kPhase && all.numbers.empty()) {
    all.numbers = {std::ranges::find(kPhaseNames, line) - kPhaseNames.begin()};
    if (all.numbers[0] == std::ssize(kPhaseNames)) return {};
  }
  row->visit(event.fields, all);
  for (const auto& [value, end, is_text] : all.strings) {
    *value = end.empty() ? line : line.substr(0, line.find(end));
    line.remove_prefix(std::min(value->size() + end.size(), line.size()));
  }
  if (event.kind == EventKind::kOperationFails) {
    auto& failed = std::any_cast<ev::OperationFails&>(event.fields);
    failed.id = ResourceOfInstance(failed.instance);
  }
  return event;
}

}  // namespace trace
}  // namespace cmapsim
