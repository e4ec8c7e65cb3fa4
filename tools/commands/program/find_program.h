// Finds the program that a user has named.
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Returns the program's path; a bare name is searched in PATH. The error suggests a similar path.
[[nodiscard]] ErrorOr<std::string> FindProgram(const std::string& name);

}  // namespace tools
}  // namespace cmapsim
