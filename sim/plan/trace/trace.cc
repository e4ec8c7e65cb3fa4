#include "sim/plan/trace/trace.h"

#include <algorithm>

#include "sim/core/sha256.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace trace {
namespace {

struct CsErrorRow {
  int number;
  std::string_view name;
};

// cs_error_t of corosync 3.1 (corosync/corotypes.h).
constexpr CsErrorRow kCsErrors[] = {{1, "CS_OK"},
                                    {2, "CS_ERR_LIBRARY"},
                                    {3, "CS_ERR_VERSION"},
                                    {4, "CS_ERR_INIT"},
                                    {5, "CS_ERR_TIMEOUT"},
                                    {6, "CS_ERR_TRY_AGAIN"},
                                    {7, "CS_ERR_INVALID_PARAM"},
                                    {8, "CS_ERR_NO_MEMORY"},
                                    {9, "CS_ERR_BAD_HANDLE"},
                                    {10, "CS_ERR_BUSY"},
                                    {11, "CS_ERR_ACCESS"},
                                    {12, "CS_ERR_NOT_EXIST"},
                                    {13, "CS_ERR_NAME_TOO_LONG"},
                                    {14, "CS_ERR_EXIST"},
                                    {15, "CS_ERR_NO_SPACE"},
                                    {16, "CS_ERR_INTERRUPT"},
                                    {17, "CS_ERR_NAME_NOT_FOUND"},
                                    {18, "CS_ERR_NO_RESOURCES"},
                                    {19, "CS_ERR_NOT_SUPPORTED"},
                                    {20, "CS_ERR_BAD_OPERATION"},
                                    {21, "CS_ERR_FAILED_OPERATION"},
                                    {22, "CS_ERR_MESSAGE_ERROR"},
                                    {23, "CS_ERR_QUEUE_FULL"},
                                    {24, "CS_ERR_QUEUE_NOT_AVAILABLE"},
                                    {25, "CS_ERR_BAD_FLAGS"},
                                    {26, "CS_ERR_TOO_BIG"},
                                    {27, "CS_ERR_NO_SECTIONS"},
                                    {28, "CS_ERR_CONTEXT_NOT_FOUND"},
                                    {30, "CS_ERR_TOO_MANY_GROUPS"},
                                    {100, "CS_ERR_SECURITY"}};

bool TakeStep(std::string_view& rest, int32_t& step) {
  const std::string_view word = TakeWord(rest);
  if (word == "?") return true;
  const auto number = ParseNumber<int32_t>(word);
  if (!number || *number < 0) return false;
  step = *number;
  return true;
}

bool TakeFields(std::string_view rest, std::vector<TraceField>& fields) {
  if (rest.empty()) return true;
  fields.reserve(1 + std::count(rest.begin(), rest.end(), ' '));
  while (!rest.empty()) {
    if (rest.front() == ' ') return false;
    fields.push_back(TakeField(rest));
  }
  return true;
}

// A line of the API level.
bool ParseLine(const TraceLine& line, TraceEvent& event) {
  const auto at_ns = ParseNumber<Nanos>(line.time);
  if (!at_ns || *at_ns < 0) return false;
  event.at_ns = *at_ns;
  event.mark = line.mark;
  std::string_view rest = line.rest;
  switch (event.mark) {
    case '=':
      event.word = TakeWord(rest);
      if (!rest.empty()) event.fields.push_back({{}, rest});
      return !event.word.empty();
    case '>':
    case '<':
    case '@':
    case '*':
      if (!TakeStep(rest, event.step)) return false;
      event.word = TakeWord(rest);
      return !event.word.empty() && TakeFields(rest, event.fields);
    case '!':
      return TakeStep(rest, event.step) && TakeFields(rest, event.fields);
    case '~':
      return TakeStep(rest, event.step) && TakeFields(rest, event.fields) &&
             std::ranges::all_of(event.fields, [](const TraceField& field) {
               return field.name == "changed" || field.name == "task";
             });
    default:
      return false;
  }
}

}  // namespace

std::string_view TraceEvent::Field(std::string_view name) const {
  for (const TraceField& field : fields) {
    if (field.name == name) return field.value;
  }
  return {};
}

std::optional<std::vector<TraceEvent>> ParseTrace(std::string_view trace) {
  std::vector<TraceEvent> events;
  events.reserve(std::count(trace.begin(), trace.end(), '\n') + 1);
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == 0) return std::nullopt;
    if (line.mark == '|') continue;
    if (!ParseLine(line, events.emplace_back())) return std::nullopt;
  }
  return events;
}

std::vector<size_t> NeverInjected(std::string_view trace, size_t faults) {
  std::vector<bool> injected(faults);
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const size_t fault =
        line.mark == '*' ? ParseNumber<size_t>(line.Word(0)).value_or(faults) : faults;
    if (fault < faults) injected[fault] = true;
  }
  std::vector<size_t> rest;
  for (size_t i = 0; i < faults; ++i) {
    if (!injected[i]) rest.push_back(i);
  }
  return rest;
}

std::string ApiTraceWithoutTime(std::string_view trace) {
  std::string api;
  api.reserve(trace.size());
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '|') continue;
    api += '-';
    const std::string_view text = line.text.substr(line.time.size());
    // Drop the field `rest` too, because the pause before a call is also a time.
    const size_t rest = line.mark == '>' ? text.find(" rest=") : text.npos;
    api.append(text.substr(0, rest));
    if (rest != text.npos) api.append(text.substr(std::min(text.find(' ', rest + 1), text.size())));
    api += '\n';
  }
  return api;
}

std::string IndentedApiTrace(std::string_view trace, size_t most_lines) {
  std::string api;
  for (size_t count = 0; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '|') continue;
    if (++count > most_lines) return api + "  ...\n";
    api.append("  ").append(line.text).append("\n");
  }
  return api;
}

std::string TraceDigest(std::string_view trace) { return Sha256Hex(trace); }

void AppendTraceKey(std::string_view key, std::string& out) {
  // NULL stands for a null pointer, so the key "NULL" needs an escape.
  if (key == kTraceNull) {
    out += "\\x4e";
    key.remove_prefix(1);
  }
  AppendEscaped(key, out);
}

std::optional<std::string> ParseTraceKey(std::string_view text) {
  return text == kTraceNull ? std::nullopt : Unescape(text);
}

std::string CsErrorName(int64_t error) {
  for (const CsErrorRow& row : kCsErrors) {
    if (row.number == error) return std::string(row.name);
  }
  return std::to_string(error);
}

std::optional<int> ParseCsError(std::string_view name) {
  for (const CsErrorRow& row : kCsErrors) {
    if (row.name == name) return row.number;
  }
  return std::nullopt;
}

}  // namespace trace
}  // namespace cmapsim
