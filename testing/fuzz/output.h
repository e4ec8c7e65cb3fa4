// What a fresh process prints. cmapsim keeps the end of it, and shows it only when that helps.
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace fuzz {

// Between these two calls, the buffers of stdout and stderr hold the input's output.
void BeginOutput();
void EndOutput();
void RecordProgramOutput(std::string_view text);
// The last few lines of the last input, indented.
[[nodiscard]] std::string LastOutput();
// Prints the end of the last input's output on standard error, if it has any.
void ShowOutput();

}  // namespace fuzz
}  // namespace cmapsim
