// Checks whether a file is a program that cmapsim can run.
//
//   if (const auto takes = TakesPreload(path); !takes) {
//     Say(path + " " + takes.error());     // "/tmp/client is for AArch64, and ..."
//   }
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace programs {

// Tells whether LD_PRELOAD works for the program, or for a script's interpreter: false if it is
// static. The error says why cmapsim cannot run it, and continues a sentence that begins with the
// file's name.
[[nodiscard]] ErrorOr<bool> TakesPreload(const std::string& path);

}  // namespace programs
}  // namespace cmapsim
