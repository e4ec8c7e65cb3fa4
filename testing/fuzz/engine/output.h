// What a fresh process prints. cmapsim keeps the end of it, and shows it only when that helps.
#pragma once

#include <string>
#include <string_view>
#include <vector>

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

// With -close_fd_mask, libFuzzer replaces standard error by /dev/null, and prints to a copy of it.
// Call this before libFuzzer starts, so that cmapsim has a copy too.
void KeepStandardError();
// The descriptor for cmapsim's messages.
[[nodiscard]] int DescriptorOfMessages();
// Undoes that replacement. Call it when the client will not run again.
void RestoreStandardError();
// Standard error, and libFuzzer's copy of it.
[[nodiscard]] std::vector<int> DescriptorsOfStandardError();

}  // namespace fuzz
}  // namespace cmapsim
