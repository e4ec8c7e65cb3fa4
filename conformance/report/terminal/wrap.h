// Wraps lines between words, so that a terminal does not break them within words.
//
//   WrapLines(text, 80)
//   Inform("cmapsim: note: ...");      // on standard error
//
// The rest of a line begins below its text: below the first column that follows two blanks, or two
// columns deeper than the line. Codes of colours take no space. A command to copy ("again: ",
// "replay: ") and a path that is longer than a line go on behind a backslash, so that a shell joins
// their parts.
#pragma once

#include <cstddef>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace report {

// Wraps each line of the text at `width` columns. 0: no limit.
[[nodiscard]] std::string WrapLines(const std::string& text, size_t width);

// Breaks a paragraph at blanks into lines of at most `width` bytes, without line ends. A longer
// word stays whole. An empty text gives one empty line.
[[nodiscard]] std::vector<std::string> FilledLines(std::string_view text, size_t width);

// The columns of the terminal behind a descriptor. 0: it is no terminal.
[[nodiscard]] size_t TerminalWidth(int fd);

// Prints a message and a line end. Only a terminal gets it wrapped, because scripts search logs.
void Inform(const std::string& text, std::FILE* out = stderr);

}  // namespace report
}  // namespace cmapsim
