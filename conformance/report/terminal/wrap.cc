#include "conformance/report/terminal/wrap.h"

#include <sys/ioctl.h>

#include <algorithm>
#include <string_view>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr std::string_view kBlank = " ";

constexpr size_t kCommandIndent = 4;

bool IsLineWithCommand(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(kBlank), line.size()));
  return line.starts_with("again: ") || line.starts_with("replay: ") ||
         line.starts_with("debug: ") || line.starts_with("cmapsim: debug: ") ||
         (line.starts_with("cmapsim ") && line.find(" --") != line.npos);
}

// Codes of colours, and the later bytes of a character, take no space.
size_t DisplayWidthOf(std::string_view text) {
  size_t columns = 0;
  bool in_code = false;
  for (const char c : text) {
    in_code = in_code || c == '\x1b';
    if (!in_code && (static_cast<unsigned char>(c) & 0xc0) != 0x80) ++columns;
    if (c == 'm') in_code = false;
  }
  return columns;
}

// Takes the blanks at the front, and the word behind them. In a command, quotes keep a word whole.
std::string_view TakeWord(std::string_view& line, bool command) {
  size_t end = std::min(line.find_first_not_of(kBlank), line.size());
  for (bool quoted = false; end < line.size() && (quoted || line[end] != ' '); ++end) {
    if (command && !quoted && line[end] == '\\' && end + 1 < line.size()) {
      ++end;
    } else if (command && line[end] == '\'') {
      quoted = !quoted;
    }
  }
  const std::string_view word = line.substr(0, end);
  line.remove_prefix(end);
  return word;
}

// Writes a word at the beginning of a line, and returns the column behind it. It stands further
// left than `indent` if it then fits. A longer path is cut behind a slash.
size_t BeginLine(std::string_view word, size_t indent, size_t capacity, std::string& out) {
  while (DisplayWidthOf(word) > capacity && capacity > 1 && word.find('\'') == word.npos) {
    const size_t slash = word.rfind('/', capacity - 2);
    if (slash == word.npos || slash == 0) break;
    out.append(word.substr(0, slash + 1)).append("\\\n");
    word.remove_prefix(slash + 1);
    indent = 0;  // a shell joins the lines, and indentation would split the word
  }
  indent = std::min(indent, capacity - std::min(capacity, DisplayWidthOf(word)));
  out.append(indent, ' ').append(word);
  return indent + DisplayWidthOf(word);
}

// The column where the rest of the line begins.
size_t IndentOf(std::string_view line, size_t width) {
  const size_t begin = std::min(line.find_first_not_of(kBlank), line.size());
  const size_t gap = line.find("  ", begin);
  const size_t column = gap == line.npos ? line.npos : line.find_first_not_of(kBlank, gap);
  return column <= width / 2 ? column : begin + 2;
}

void WrapLine(std::string_view line, size_t width, std::string& out) {
  const bool command = IsLineWithCommand(line);
  const std::string_view line_end = command ? " \\\n" : "\n";
  const size_t capacity = width - std::min(width, line_end.size() - 1);
  const size_t begin = std::min(line.find_first_not_of(kBlank), line.size());
  const size_t indent = command ? begin + kCommandIndent : IndentOf(line, width);
  line = line.substr(begin, line.find_last_not_of(kBlank) + 1 - begin);
  size_t column = BeginLine(TakeWord(line, command), begin, capacity, out);
  while (!line.empty()) {
    const std::string_view word = TakeWord(line, command);
    column += DisplayWidthOf(word);
    if (column <= capacity) {
      out.append(word);
    } else {
      out.append(line_end);
      column = BeginLine(word.substr(word.find_first_not_of(kBlank)), indent, capacity, out);
    }
  }
}

}  // namespace

std::string WrapLines(const std::string& text, size_t width) {
  if (width == 0) return text;
  std::string out;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = TakeTo(rest, "\n");
    if (DisplayWidthOf(line) <= width) {
      out.append(line);
    } else {
      WrapLine(line, width, out);
    }
    out += '\n';
  }
  return out;
}

std::vector<std::string> FilledLines(std::string_view text, size_t width) {
  std::vector<std::string> lines = {""};
  while (!text.empty()) {
    const std::string_view word = TakeTo(text, " ");
    if (!lines.back().empty() && lines.back().size() + 1 + word.size() > width)
      lines.emplace_back();
    lines.back().append(lines.back().empty() ? "" : " ").append(word);
  }
  return lines;
}

size_t TerminalWidth(int fd) {
  winsize size = {};
  return ioctl(fd, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void Inform(const std::string& text, std::FILE* out) {
  std::fputs(WrapLines(text + "\n", TerminalWidth(fileno(out))).c_str(), out);
}

}  // namespace report
}  // namespace cmapsim
