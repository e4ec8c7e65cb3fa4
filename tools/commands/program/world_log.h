// Compares the log of a world with an earlier one: `run --same-as`.
//
//   const auto earlier = ReadWorldLog("first.log");
//   FirstDifference(*earlier, run.log);   // "call 812 differs: ...", or empty
#pragma once

#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Reads a log of a world's system calls. Fails if the file is not what --world-log writes.
[[nodiscard]] ErrorOr<std::string> ReadWorldLog(const std::string& path);

// Describes the first call in which two logs differ. Empty if they have the same calls.
[[nodiscard]] std::string FirstDifference(std::string_view earlier, std::string_view log);

}  // namespace tools
}  // namespace cmapsim
