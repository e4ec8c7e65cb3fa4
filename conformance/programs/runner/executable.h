// Finds the program that a user has named, and says why it did not start.
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/sandbox/isolated.h"

namespace cmapsim {
inline namespace programs {

// Returns an error if `end` says that the program did not start, or that its sandbox was killed.
[[nodiscard]] ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end);

// Returns the path of a program. A name without a slash is searched in PATH and the sbin
// directories.
[[nodiscard]] ErrorOr<std::string> FindExecutable(const std::string& name);

}  // namespace programs
}  // namespace cmapsim
