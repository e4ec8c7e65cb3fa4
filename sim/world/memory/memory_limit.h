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

// The option's value, as the user wrote it.
[[nodiscard]] std::string& MemoryLimitText();
// The limit in bytes; 0 means no limit. Fails if the value is not a size.
[[nodiscard]] ErrorOr<uint64_t> MemoryLimit();
// " --memory-limit=SIZE" for a command line that is printed, or nothing for the default.
[[nodiscard]] std::string MemoryLimitWords();

// Says that `subject` has exceeded the limit, and how to change the limit.
[[nodiscard]] std::string ExplainMemoryLimit(const std::string& subject, uint64_t limit);

}  // namespace world
}  // namespace cmapsim
