// Writes the results of a command to standard output or to a file. A file is written completely or
// not at all.
//
//   if (auto ready = CheckOutput("--output", path, {input}); !ready) ...   // before long work
//   if (auto written = WriteOutput(path, text); !written) ...
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Checks that the file can be written, and that the command does not also read it. An empty path is
// standard output. The error begins with the option.
[[nodiscard]] ErrorOr<void> CheckOutput(const std::string& option, const std::string& path,
                                        const std::vector<std::string>& inputs = {});

// Keeps SIGPIPE from ending the command: from now on, a write to a closed pipe only fails.
void SurviveSigpipe();

// Writes the text to the file, or to standard output if `path` is empty. It is no error if the
// reader has closed the pipe, because it did not want the rest.
[[nodiscard]] ErrorOr<void> WriteOutput(const std::string& path, std::string_view text);

// Writes text for people to standard output. On a terminal its lines are wrapped between words.
[[nodiscard]] ErrorOr<void> WriteText(const std::string& text);

// Flushes standard output and returns `status`. If that is 0 or 1 although a file or standard
// output could not be written, prints an error and returns 2.
[[nodiscard]] int StatusAfterOutput(int status);

// The columns of the terminal on standard output. 0: it is no terminal.
[[nodiscard]] size_t OutputWidth();

// Whether to use colours: standard output is a terminal, and NO_COLOR is not set.
[[nodiscard]] bool OutputHasColours();

}  // namespace tools
}  // namespace cmapsim
