#include "sim/world/memory/memory_limit.h"

#include "sim/core/machine/sizes.h"

namespace cmapsim {
inline namespace world {

std::string& MemoryLimitText() {
  static std::string text = kDefaultMemoryLimit;
  return text;
}

ErrorOr<uint64_t> MemoryLimit() {
  if (const auto bytes = ParseSize(MemoryLimitText())) return *bytes;
  return Error("--memory-limit: " + SizeProblem(MemoryLimitText()));
}

std::string MemoryLimitWords() {
  return MemoryLimitText() == kDefaultMemoryLimit ? "" : " --memory-limit=" + MemoryLimitText();
}

std::string ExplainMemoryLimit(const std::string& subject, uint64_t limit) {
  return subject + " used more than " + FormatSize(limit) +
         " of memory; --memory-limit=SIZE changes the limit, and 0 disables it";
}

}  // namespace world
}  // namespace cmapsim
