// Reads a whole file that a user has named.
//
//   auto text = ReadTextFile("plan.yaml");   // or "No such file or directory"
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

// "-" is standard input. Fails if the file is longer than 64 MiB. The installed files,
// "fixtures/...", are found from any directory, because messages name them so.
[[nodiscard]] ErrorOr<std::string> ReadFile(const std::string& path);
// Also decodes it (encoding.h).
[[nodiscard]] ErrorOr<std::string> ReadTextFile(const std::string& path);

}  // namespace core
}  // namespace cmapsim
