// The FILEs of a fresh process, and what it has printed.
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace fuzz {

void BeginStreams();
// Drops the FILEs that the input has left open. The virtual host has closed their descriptors.
void EndStreams();
void KeepOutput(std::string_view text);
// Prints the end of the last input's output on standard error, if it has any.
void ShowOutput();

}  // namespace fuzz
}  // namespace cmapsim
