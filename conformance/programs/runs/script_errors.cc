#include "conformance/programs/runs/script_errors.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "conformance/programs/runs/processes.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

struct PythonError {
  std::string_view name;
  std::string_view base = "Exception";
};
constexpr auto kErrorsOfPython = std::to_array<PythonError>({
    {"AttributeError"},
    {"IndexError", "LookupError"},
    {"JSONDecodeError", "ValueError"},
    {"KeyError", "LookupError"},
    {"NameError"},
    {"TypeError"},
    {"UnboundLocalError", "NameError"},
    {"UnicodeDecodeError", "ValueError"},
    {"ValueError"},
    {"ZeroDivisionError", "ArithmeticError"},
});
constexpr auto kErrorsOfRuby = std::to_array<std::string_view>(
    {"NoMethodError", "NameError", "TypeError", "ZeroDivisionError"});
constexpr auto kErrorsOfNode =
    std::to_array<std::string_view>({"TypeError", "ReferenceError", "RangeError"});
constexpr std::string_view kPythonTraceback = "Traceback (most recent call last):";
constexpr std::string_view kFrameOfNode = "    at ";
constexpr std::string_view kPanicOfGo = "panic: runtime error: ";
constexpr std::string_view kPanicOfRust = " panicked at ";
// The beginnings of the messages of Rust's checks of bounds and of arithmetic.
constexpr auto kErrorsOfRust =
    std::to_array<std::string_view>({"index out of bounds: ",
                                     "range start index ",
                                     "range end index ",
                                     "slice index starts at ",
                                     "byte index ",
                                     "start byte index ",
                                     "end byte index ",
                                     "begin <= end (",
                                     "begin > end (",
                                     "insertion index (is ",
                                     "removal index (is ",
                                     "swap_remove index (is ",
                                     "`at` split index (is ",
                                     "Out of bounds access",
                                     "attempt to divide by zero",
                                     "attempt to calculate the remainder with a divisor of zero",
                                     "overflow when adding duration",
                                     "overflow when subtracting duration",
                                     "overflow when multiplying duration",
                                     "assertion failed: mid <= self.len()",
                                     "mid > len",
                                     "source slice length (",
                                     "copy_from_slice: source slice length ("});

// As TakeTo, but the separator is a whole text.
std::string_view TakeBefore(std::string_view& text, std::string_view separator) {
  const std::string_view taken = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(taken.size() + separator.size(), text.size()));
  return taken;
}

std::string SourceOfScript(const std::string& file) {
  return IsFile(file) ? ReadWhole(file).value_or("") : "";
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
  // These modules print what a module, a thread, a process or a server's handler has not caught.
  [[nodiscard]] bool PrintsUncaught() const {
    constexpr auto kModules = std::to_array<std::string_view>(
        {"<frozen runpy>", "/runpy.py", "/threading.py", "/multiprocessing/process.py",
         "/socketserver.py", "/wsgiref/handlers.py", "/asyncio/events.py"});
    return IsOfPython() && std::ranges::any_of(kModules, [this](std::string_view name) {
             return file.ends_with(name);
           });
  }
};

// A statement of Python, or the head of a block, with its continuation lines.
struct PythonStatement {
  size_t line = 0;
  size_t depth = 0;  // its indentation
  std::string code;  // without comments and the content of strings
};

std::vector<PythonStatement> StatementsOf(std::string_view source) {
  std::vector<PythonStatement> statements;
  std::string_view quote;  // the delimiter that closes the open string
  int brackets = 0;
  size_t number = 0;
  for (std::string_view line : SplitAt(source, '\n')) {
    ++number;
    if (quote.empty() && brackets == 0)
      statements.push_back({number, line.find_first_not_of(" \t"), {}});
    for (size_t size = 1; !line.empty(); line.remove_prefix(std::min(size, line.size()))) {
      const char c = line.front();
      size = c == '\\' ? 2 : 1;
      if (!quote.empty()) {
        if (line.starts_with(quote)) size = std::exchange(quote, {}).size();
      } else if (c == '"' || c == '\'') {
        size = line.starts_with(std::string(3, c)) ? 3 : 1;
        quote = line.substr(0, size);
      } else if (c == '#') {
        break;
      } else {
        brackets += c == '(' || c == '[' || c == '{'   ? 1
                    : c == ')' || c == ']' || c == '}' ? -1
                                                       : 0;
        statements.back().code += c;
      }
    }
  }
  for (PythonStatement& one : statements) one.code = std::string(Trimmed(one.code));
  std::erase_if(statements, [](const PythonStatement& one) { return one.code.empty(); });
  return statements;
}

// Tells whether the `try` that is the first of the statements has a handler for the error that does
// not always raise it again.
bool TryCatches(std::span<const PythonStatement> statements, const PythonError& error) {
  const std::array<std::string_view, 4> names = {error.name, error.base, "Exception",
                                                 "BaseException"};
  const size_t depth = statements.front().depth;
  size_t handler = 0;  // the index of the `except` that matches
  for (size_t i = 1; i < statements.size(); ++i) {
    const PythonStatement& one = statements[i];
    if (one.depth > depth) {
      if (handler != 0 && one.depth == statements[handler + 1].depth && one.code == "raise")
        return false;
      continue;
    }
    if (handler != 0 || one.depth < depth || !one.code.starts_with("except")) break;
    const auto words = SplitWords(one.code.substr(0, one.code.find(':')), " (),.");
    if (words.size() > 1 && std::ranges::find_first_of(words, names) == words.end()) continue;
    if (one.code.ends_with(": raise")) return false;
    handler = i;
  }
  return handler != 0;
}

// Tells whether a `try` around the frame's line catches the error. Only the source shows that,
// because logging.exception prints the same as the interpreter. Code from -c or standard input has
// no source file, so it is assumed to catch nothing at the top level.
bool IsCaughtAt(const PythonFrame& frame, const PythonError& error) {
  const std::vector<PythonStatement> statements = StatementsOf(SourceOfScript(frame.file));
  size_t depth = SIZE_MAX;
  for (size_t i = statements.size(); i-- > 0;) {
    if (statements[i].line > frame.line || statements[i].depth >= depth) continue;
    depth = statements[i].depth;
    if (statements[i].code.starts_with("try:") &&
        TryCatches(std::span(statements).subspan(i), error))
      return true;
  }
  return false;
}

// `lines` follow the first line of a traceback.
std::optional<ScriptError> ErrorOfPython(std::span<const std::string> lines) {
  std::vector<PythonFrame> frames;
  for (; !lines.empty() && lines.front().starts_with(' '); lines = lines.subspan(1)) {
    std::string_view rest = lines.front();
    if (TakeTo(rest, "\"") != "  File ") continue;
    const std::string file(TakeBefore(rest, "\", line "));
    const size_t line = ParseNumber<size_t>(TakeBefore(rest, ", in ")).value_or(0);
    frames.push_back({file, line, rest == "<module>"});
  }
  if (lines.empty() || frames.empty()) return {};
  // In a chain of exceptions, skip all but the last one.
  for (const std::string& line : lines) {
    if (line.ends_with(kPythonTraceback)) break;
    if (BeginsWithOneOf(line, {"During handling of the above", "The above exception was"}))
      return {};
  }
  std::string name = lines.front().substr(0, lines.front().find(':'));
  name.erase(0, name.rfind('.') + 1);
  const auto known = std::ranges::find(kErrorsOfPython, name, &PythonError::name);
  const bool of_programming = known != kErrorsOfPython.end();
  // A traceback's first frame is the one that caught the error.
  const PythonFrame& outermost = frames.front();
  const bool is_caught = outermost.is_top_level
                             ? IsCaughtAt(outermost, of_programming ? *known : PythonError{name})
                             : !outermost.PrintsUncaught();
  const auto own =
      std::find_if(frames.rbegin(), frames.rend(), [](auto& one) { return !one.IsOfPython(); });
  const PythonFrame& frame = own == frames.rend() ? frames.back() : *own;
  return ScriptError{lines.front(),
                     std::string(BaseNameOf(frame.file)) + ":" + std::to_string(frame.line),
                     of_programming, is_caught};
}

// "check.rb:17:in `main': undefined method `split' for nil:NilClass (NoMethodError)"
std::optional<ScriptError> ErrorOfRuby(std::string_view line) {
  const std::string_view place = TakeBefore(line, ":in ");
  TakeBefore(line, "': ");
  const size_t open = line.rfind(" (");
  if (open == line.npos || !line.ends_with(')')) return {};
  const std::string_view name = line.substr(open + 2, line.size() - open - 3);
  // With `full_message`, a script prints a caught error just as the interpreter prints others.
  const std::string source = SourceOfScript(std::string(place.substr(0, place.rfind(':'))));
  return ScriptError{std::string(line), std::string(BaseNameOf(place)),
                     IsListed(name, kErrorsOfRuby), source.find(".full_message") != source.npos};
}

// Returns "check.js:3" for "    at main (/opt/check.js:3:10)". Empty: Node.js owns the frame.
std::string PlaceInFrameOfNode(std::string_view frame) {
  frame = Trimmed(frame.substr(kFrameOfNode.size()), " {)");
  frame.remove_prefix(frame.rfind('(') + 1);
  if (frame.starts_with("node:") || std::ranges::count(frame, ':') < 2) return {};
  return std::string(BaseNameOf(frame.substr(0, frame.rfind(':'))));
}

// `lines[at]` may be "TypeError [ERR_INVALID_ARG_TYPE]: text", above a stack. Node.js prints an
// uncaught error between a line that marks its column with ^, and the line "Node.js v20.1.0".
std::optional<ScriptError> ErrorOfNode(std::span<const std::string> lines, size_t at) {
  const std::string name = lines[at].substr(0, lines[at].find_first_of(": "));
  if (!name.ends_with("Error")) return {};
  const auto is_frame = [](const std::string& line) { return line.starts_with(kFrameOfNode); };
  const auto rest = lines.subspan(at);
  auto frame = std::ranges::find_if(rest, is_frame);
  if (frame == rest.end()) return {};
  std::string place;
  for (; place.empty() && frame != rest.end() && is_frame(*frame); ++frame)
    place = PlaceInFrameOfNode(*frame);
  const auto is_marker = [](const std::string& line) {
    constexpr size_t kLongestMarker = 1020;  // Node.js cuts the line there, even before its ^
    return Trimmed(line).starts_with('^') ||
           (line.size() == kLongestMarker && Trimmed(line).empty());
  };
  const auto is_version = [](const std::string& line) { return line.starts_with("Node.js v"); };
  const bool is_uncaught =
      std::ranges::any_of(lines.first(at).last(std::min<size_t>(at, 2)), is_marker) &&
      std::ranges::any_of(rest, is_version);
  return ScriptError{lines[at], place.empty() ? "Node.js" : place, IsListed(name, kErrorsOfNode),
                     !is_uncaught};
}

// `lines` begin with kPanicOfGo. Each frame below is a line with the function, and one such as
// "\t/src/main.go:12 +0x1d". A program that recovers gets its stack from runtime/debug.
std::optional<ScriptError> ErrorOfGo(std::span<const std::string> lines) {
  ScriptError error = {lines.front(), {}, /*of_programming=*/true};
  for (size_t i = 1; i + 1 < lines.size() && error.place.empty(); ++i) {
    if (!lines[i + 1].starts_with('\t') || lines[i + 1].find(".go:") == std::string::npos) continue;
    error.is_caught = error.is_caught || lines[i].starts_with("runtime/debug.");
    if (BeginsWithOneOf(lines[i], {"panic(", "runtime.", "runtime/", "internal/"})) continue;
    std::string_view place = BaseNameOf(Trimmed(lines[i + 1]));
    error.place = TakeTo(place, " ");
  }
  return error.place.empty() ? std::nullopt : std::optional(error);
}

// "thread 'main' panicked at src/main.rs:8:20:", with the message in the next line. Before Rust
// 1.73: "thread 'main' panicked at 'MESSAGE', src/main.rs:8:20". Any other panic, such as that of
// `unwrap`, reports an error, as `panic(err)` does in Go.
std::optional<ScriptError> ErrorOfRust(std::span<const std::string> lines,
                                       const ProgramOutcome& run) {
  constexpr int kStatusOfPanic = 101;
  std::string_view place = lines.front();
  const std::string_view thread = TakeBefore(place, kPanicOfRust);
  std::string_view message = lines.size() > 1 ? std::string_view(lines[1]) : std::string_view();
  if (const size_t end = place.rfind("', "); place.starts_with('\'') && end != place.npos) {
    message = place.substr(1, end - 1);
    place.remove_prefix(end + 3);
  }
  const bool overflows = message.starts_with("attempt to ") && message.ends_with(" with overflow");
  if (thread.find("thread '") == thread.npos ||
      (!overflows && !BeginsWithOneOf(message, kErrorsOfRust)))
    return {};
  const std::string file(TakeTo(place, ":"));
  // Rust prints a panic before `catch_unwind` catches it. The exit status shows whether it did,
  // unless the panic is in another thread, or the status may be that of another process.
  const bool ends_run = thread.find("thread 'main'") != thread.npos && ClientsIn(run.trace).empty();
  const bool is_caught =
      run.ending.kind == EndingKind::kExit && run.ending.status != kStatusOfPanic &&
      (ends_run || SourceOfScript(file).find("catch_unwind") != std::string::npos);
  return ScriptError{std::string(message),
                     std::string(BaseNameOf(file)) + ":" + std::string(TakeTo(place, ":")),
                     /*of_programming=*/true, is_caught};
}

}  // namespace

std::vector<ScriptError> ScriptErrorsIn(const ProgramOutcome& run) {
  std::vector<ScriptError> errors;
  for (const std::string& text : {OwnErrorOutputOf(run), run.output}) {
    const auto has = [&text](std::string_view part) { return text.find(part) != text.npos; };
    const bool of_node = has(kFrameOfNode);
    if (!of_node && !has(kPythonTraceback) && !has(":in ") && !has(kPanicOfGo) &&
        !has(kPanicOfRust))
      continue;
    const std::vector<std::string> lines = SplitLines(text);
    for (size_t i = 0; i < lines.size(); ++i) {
      std::optional<ScriptError> error;
      if (lines[i].ends_with(kPythonTraceback)) {
        error = ErrorOfPython(std::span(lines).subspan(i + 1));
      } else if (lines[i].starts_with(kPanicOfGo)) {
        error = ErrorOfGo(std::span(lines).subspan(i));
      } else if (lines[i].find(kPanicOfRust) != std::string::npos) {
        error = ErrorOfRust(std::span(lines).subspan(i), run);
      } else if (i == 0 || !lines[i - 1].starts_with("\tfrom ")) {
        // Skip an error directly below a backtrace: Ruby prints the cause of an error there.
        error = ErrorOfRuby(lines[i]);
      }
      if (!error && of_node) error = ErrorOfNode(lines, i);
      if (error) errors.push_back(std::move(*error));
    }
  }
  return errors;
}

}  // namespace programs
}  // namespace cmapsim
