// Reads the lines of a trace as text, without allocating memory. trace.h parses them into events.
//
//   while (!trace.empty()) {
//     const TraceLine line = TakeLine(trace);    // "5 | switch from=0 to=1 at=7"
//     line.mark == '|';
//     line.Word(0) == "switch";
//     NumberIn(line.rest, "at") == 7;
//   }
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace cmapsim {
inline namespace trace {

// One word of a line, split as name=value.
struct TraceField {
  std::string_view name;  // empty if the word has no "="
  std::string_view value;
};

// One line, split into time, mark and rest. All texts are views into the trace.
struct TraceLine {
  std::string_view text;  // the whole line, without its end
  std::string_view time;  // the text before the first space, not checked
  char mark = 0;          // 0: not a line of a trace
  std::string_view rest;  // what follows the mark

  // A word of `rest`, counted from 0; empty past the last one.
  [[nodiscard]] std::string_view Word(size_t index) const;
};

// Takes the first or the last line, with its end, off a text that is not empty.
[[nodiscard]] TraceLine TakeLine(std::string_view& trace);
[[nodiscard]] TraceLine TakeLastLine(std::string_view& trace);

// Takes the first word and the space after it off a line's rest.
std::string_view TakeWord(std::string_view& rest);
// Takes the first word off `rest`, and splits it at its first "=".
[[nodiscard]] TraceField TakeField(std::string_view& rest);
// The value of the first field of that name; empty if there is none.
[[nodiscard]] std::string_view FieldIn(std::string_view rest, std::string_view name);
// The value of the first field of that name as a number. Nothing if it is missing or no number.
[[nodiscard]] std::optional<int64_t> NumberIn(std::string_view rest, std::string_view name);

// The fields of one line (counts, reached, struck-at or left) of the summary that ends a simulated
// run at the host level. Empty if the trace has no such line.
[[nodiscard]] std::string_view SummaryIn(std::string_view trace, std::string_view name);

}  // namespace trace
}  // namespace cmapsim
