// The names of system calls.
//
//   NameOfCall(59) == "execve"
#pragma once

#include <string>

namespace cmapsim {
inline namespace world {

// A number if the name is not known.
[[nodiscard]] std::string NameOfCall(int number);

}  // namespace world
}  // namespace cmapsim
