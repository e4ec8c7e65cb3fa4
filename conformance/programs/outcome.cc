#include "conformance/programs/outcome.h"

#include <algorithm>
#include <utility>

#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline programs {

std::string ShownBy(const ProgramOutcome& run) {
  if (run.files.empty()) return run.output;
  const bool open = !run.output.empty() && !run.output.ends_with('\n');
  return run.output + (open ? "\n" : "") + run.files;
}

std::string SaidBy(const ProgramOutcome& run) {
  std::string said;
  bool ignored = false;  // the lines up to that with the exception's name
  for (std::string_view errors = run.errors; !errors.empty();) {
    const std::string_view line = TakeTo(errors, "\n");
    if (line.starts_with("Exception ignored ")) {
      ignored = true;
    } else if (!ignored) {
      said.append(line).append("\n");
    } else if (!line.starts_with(' ') && !line.starts_with("Traceback ")) {
      ignored = false;
    }
  }
  return said;
}

std::string_view ValueIn(std::string_view keys, std::string_view name) {
  while (!keys.empty()) {
    std::string_view line = TakeLine(keys).text;
    if (TakeWord(line) == name) return line;
  }
  return {};
}

std::vector<FirstKey> KeysAtEnd(const ProgramOutcome& run) {
  std::vector<FirstKey> all;
  for (std::string_view keys = run.keys; !keys.empty();) {
    std::string_view line = TakeLine(keys).text;
    auto key = ParseTraceKey(TakeWord(line));
    auto value = ParseValue(line);
    if (key && value) all.push_back({std::move(*key), std::move(*value)});
  }
  return all;
}

void ReadNotes(std::string_view notes, ProgramOutcome& outcome) {
  bool has_crashed = false;
  while (!notes.empty()) {
    std::string_view line = TakeTo(notes, "\n");
    const std::string_view word = TakeWord(line);
    if (word == "blocks") {
      outcome.blocks = ParseNumber<int64_t>(line).value_or(0);
    } else if (word == "refused") {
      if (outcome.refused.empty()) outcome.refused = line;
    } else if (word == "corosync-failed") {
      outcome.corosync_failed = line;
    } else if (word == "struck") {
      outcome.struck.emplace_back(line);
    } else if (word == "crashed" || word == "ended") {
      // A child that has crashed says more than where the first process waits in the end.
      if (!std::exchange(has_crashed, has_crashed || word == "crashed")) outcome.where = line;
    } else if (word == "wrote") {
      if (auto path = ParseTraceKey(line)) outcome.wrote.push_back(std::move(*path));
    } else if (word == "edges") {
      while (!line.empty()) outcome.edges.emplace_back(TakeWord(line));
    } else if (word == "handler") {
      if (const auto signal = ParseSignal(line)) outcome.handled.push_back(*signal);
    }
  }
}

}  // namespace cmapsim::programs
