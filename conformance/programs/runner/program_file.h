// Finds the program that a user has named, checks whether cmapsim can run it, and says why it did
// not start.
//
//   if (const auto takes = TakesPreload(path); !takes) {
//     Say(path + " " + takes.error());     // "/tmp/client is for AArch64, and ..."
//   }
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/sandbox/isolated.h"

namespace cmapsim {
inline namespace programs {

// Tells whether LD_PRELOAD works for the program, or for a script's interpreter: false if it is
// static. The error says why cmapsim cannot run it, and continues a sentence that begins with the
// file's name.
[[nodiscard]] ErrorOr<bool> TakesPreload(const std::string& path);

// Returns an error if `end` says that the program did not start, or that its sandbox was killed.
[[nodiscard]] ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end);

// Returns the path of a program. A name without a slash is searched in PATH and the sbin
// directories.
[[nodiscard]] ErrorOr<std::string> FindExecutable(const std::string& name);

}  // namespace programs
}  // namespace cmapsim
