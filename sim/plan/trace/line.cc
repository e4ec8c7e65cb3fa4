#include "sim/plan/trace/line.h"

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace trace {
namespace {

// The lines of the summary and the ending.
constexpr int kLastLines = 5;

// Takes the first `end` bytes, and the one after them.
std::string_view TakePrefix(size_t end, std::string_view& text) {
  const std::string_view taken = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return taken;
}

TraceLine LineOf(std::string_view text) {
  TraceLine line;
  line.text = line.rest = text;
  line.time = TakeWord(line.rest);
  const std::string_view mark = TakeWord(line.rest);
  if (!line.time.empty() && mark.size() == 1) line.mark = mark.front();
  return line;
}

}  // namespace

std::string_view TraceLine::Word(size_t index) const {
  std::string_view words = rest;
  while (index-- > 0) TakeWord(words);
  return TakeWord(words);
}

TraceLine TakeLine(std::string_view& trace) {
  return LineOf(TakePrefix(std::min(trace.find('\n'), trace.size()), trace));
}

TraceLine TakeLastLine(std::string_view& trace) {
  if (trace.ends_with('\n')) trace.remove_suffix(1);
  const size_t begin = trace.rfind('\n') + 1;  // npos + 1 is 0
  const TraceLine line = LineOf(trace.substr(begin));
  trace = trace.substr(0, begin);
  return line;
}

// Words are short, so a call of memchr would take longer than this loop.
std::string_view TakeWord(std::string_view& rest) {
  size_t end = 0;
  while (end < rest.size() && rest[end] != ' ') ++end;
  return TakePrefix(end, rest);
}

TraceField TakeField(std::string_view& rest) {
  const std::string_view word = TakeWord(rest);
  const size_t equals = word.find('=');
  if (equals == word.npos) return {{}, word};
  return {word.substr(0, equals), word.substr(equals + 1)};
}

std::string_view FieldIn(std::string_view rest, std::string_view name) {
  while (!rest.empty()) {
    const TraceField field = TakeField(rest);
    if (field.name == name) return field.value;
  }
  return {};
}

std::optional<int64_t> NumberIn(std::string_view rest, std::string_view name) {
  return ParseNumber<int64_t>(FieldIn(rest, name));
}

std::string_view SummaryIn(std::string_view trace, std::string_view name) {
  for (int i = 0; i < kLastLines && !trace.empty(); ++i) {
    TraceLine line = TakeLastLine(trace);
    if (line.mark == '|' && TakeWord(line.rest) == name) return line.rest;
  }
  return {};
}

}  // namespace trace
}  // namespace cmapsim
