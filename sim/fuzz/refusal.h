// Messages of a fuzz target that are no findings.
#pragma once

#include <string>

namespace cmapsim {
inline namespace fuzz {

// Prints "cmapsim: <text>" on standard error.
void Say(const std::string& text);
// Prints the problem and ends the fuzzing: exits with the status 2, which leaves no crash file.
[[noreturn]] void Refuse(const std::string& problem);

}  // namespace fuzz
}  // namespace cmapsim
