// The limit on the memory of the code that cmapsim runs: --memory-limit. It is the same for all
// worlds and workers of a command. memory_guard.h enforces it.
#pragma once

#include <cstdint>
#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

inline constexpr char kDefaultMemoryLimit[] = "2GiB";
// Test programs take the limit from this environment variable.
inline constexpr char kMemoryLimitVariable[] = "CMAPSIM_MEMORY_LIMIT";

// Fails if the text is not a size.
[[nodiscard]] ErrorOr<void> SetMemoryLimit(const std::string& text);
// The limit in bytes; 0 means no limit.
[[nodiscard]] uint64_t MemoryLimit();
// The limit as the user wrote it.
[[nodiscard]] const std::string& MemoryLimitText();
// " --memory-limit=SIZE" for a command line that is printed, or nothing for the default.
[[nodiscard]] std::string MemoryLimitWords();

// Says that `subject` has exceeded the limit, and how to change the limit.
[[nodiscard]] std::string ExplainMemoryLimit(const std::string& subject, uint64_t limit);

}  // namespace world
}  // namespace cmapsim
