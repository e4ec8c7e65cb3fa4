#include "conformance/programs/runs/uncaught_errors.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>

#include "conformance/search/lists.h"
#include "sim/core/match/pattern.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

// The last two of Python are kinds of ValueError.
constexpr auto kErrorsOfPython = std::to_array<std::string_view>(
    {"TypeError", "KeyError", "IndexError", "AttributeError", "ValueError", "NameError",
     "UnboundLocalError", "ZeroDivisionError", "UnicodeDecodeError",
     "json.decoder.JSONDecodeError"});
constexpr auto kErrorsOfRuby = std::to_array<std::string_view>(
    {"NoMethodError", "NameError", "TypeError", "ZeroDivisionError"});
constexpr std::string_view kPythonTraceback = "Traceback (most recent call last):";

// As TakeTo, but the separator is a whole text.
std::string_view TakeBefore(std::string_view& text, std::string_view separator) {
  const std::string_view taken = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(taken.size() + separator.size(), text.size()));
  return taken;
}

// A line of a traceback: `  File "/opt/check.py", line 17, in main`.
struct PythonFrame {
  std::string file;
  size_t line = 0;
  bool is_top_level = false;

  [[nodiscard]] bool IsOfPython() const {
    return file.starts_with("<frozen ") ||
           (file.find("/lib/python3") != file.npos && file.find("-packages/") == file.npos);
  }
};

// Tells whether the frame's line is inside a `try` that catches the error, and does not raise it
// again. Only the source shows that, because logging.exception prints the same as the interpreter.
bool IsCaughtAt(const PythonFrame& frame, std::string_view error) {
  const auto catches = Pattern::Parse("^except *:|^except.*\\b((Base)?Exception|LookupError|" +
                                      std::string(error.substr(error.rfind('.') + 1)) + ")\\b");
  const std::string source = IsFile(frame.file) ? ReadWhole(frame.file).value_or("") : "";
  const std::vector<std::string_view> lines = SplitAt(source, '\n');
  size_t depth = SIZE_MAX;  // the least indentation from the frame's line on
  bool is_handler = false;  // the last line at that depth is an `except` of an enclosing `try`
  bool is_caught = false;
  for (size_t i = frame.line - 1; i < lines.size(); ++i) {
    const std::string code(Trimmed(lines[i]));
    if (code.empty() || code.starts_with('#')) continue;
    const size_t indentation = lines[i].find_first_not_of(" \t");
    if (is_caught && (indentation <= depth || code == "raise")) return indentation <= depth;
    if (indentation > depth) continue;
    is_handler = code.starts_with("except") && (indentation < depth || is_handler);
    is_caught = is_handler && catches->IsIn(code);
    depth = indentation;
  }
  return is_caught;
}

// `lines` follow the first line of a traceback.
std::optional<UncaughtError> UncaughtInPython(std::span<const std::string> lines) {
  std::vector<PythonFrame> frames;
  for (; !lines.empty() && lines.front().starts_with(' '); lines = lines.subspan(1)) {
    std::string_view rest = lines.front();
    if (TakeTo(rest, "\"") != "  File ") continue;
    const std::string file(TakeBefore(rest, "\", line "));
    const size_t line = ParseNumber<size_t>(TakeBefore(rest, ", in ")).value_or(0);
    frames.push_back({file, line, rest == "<module>"});
  }
  if (lines.empty() || frames.empty()) return {};
  const std::string error = lines.front().substr(0, lines.front().find(':'));
  // A chain of exceptions ends with the one that was not caught.
  const bool is_chained = lines.size() > 2 && lines[1].empty() &&
                          BeginsWithOneOf(lines[2], {"During handling of", "The above exception"});
  if (!IsListed(error, kErrorsOfPython) || is_chained) return {};
  // A traceback begins where the error was caught. Python's library does that for a thread, and for
  // the handler of a server.
  const PythonFrame& outermost = frames.front();
  if (!outermost.IsOfPython() && (!outermost.is_top_level || IsCaughtAt(outermost, error)))
    return {};
  const auto own =
      std::find_if(frames.rbegin(), frames.rend(), [](auto& one) { return !one.IsOfPython(); });
  const PythonFrame& frame = own == frames.rend() ? frames.back() : *own;
  return UncaughtError{lines.front(),
                       std::string(BaseNameOf(frame.file)) + ":" + std::to_string(frame.line)};
}

// "check.rb:17:in `main': undefined method `split' for nil:NilClass (NoMethodError)"
std::optional<UncaughtError> UncaughtInRuby(std::string_view line) {
  const std::string_view place = TakeBefore(line, ":in ");
  TakeBefore(line, "': ");
  const auto is_named = [line](std::string_view error) {
    return line.ends_with(" (" + std::string(error) + ")");
  };
  if (line.empty() || std::ranges::none_of(kErrorsOfRuby, is_named)) return {};
  return UncaughtError{std::string(line), std::string(BaseNameOf(place))};
}

}  // namespace

std::vector<UncaughtError> UncaughtErrorsIn(const ProgramOutcome& run) {
  std::vector<UncaughtError> errors;
  for (const std::string& text : {SaidBy(run), run.output}) {
    if (text.find("Error") == text.npos) continue;
    const std::vector<std::string> lines = SplitLines(text);
    for (size_t i = 0; i < lines.size(); ++i) {
      const auto error = lines[i].ends_with(kPythonTraceback)
                             ? UncaughtInPython(std::span(lines).subspan(i + 1))
                             : UncaughtInRuby(lines[i]);
      if (error) errors.push_back(*error);
    }
  }
  return errors;
}

}  // namespace programs
}  // namespace cmapsim
