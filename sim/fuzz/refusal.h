// Messages of a fuzz target that are no findings.
#pragma once

#include <string>

namespace cmapsim {
inline namespace fuzz {

void Say(const std::string& text);
// Ends the search, and the process with the status 2, for which a fuzzer writes no crash file.
[[noreturn]] void Refuse(const std::string& problem);

}  // namespace fuzz
}  // namespace cmapsim
