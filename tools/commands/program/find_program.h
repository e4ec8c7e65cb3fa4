// Finds the program that a user has named.
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// As FindExecutable, and its error names the nearest path.
[[nodiscard]] ErrorOr<std::string> FindProgram(const std::string& name);

}  // namespace tools
}  // namespace cmapsim
