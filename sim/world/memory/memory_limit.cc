#include "sim/world/memory/memory_limit.h"

#include "sim/core/machine/sizes.h"

namespace cmapsim {
inline namespace world {
namespace {

struct GivenMemoryLimit {
  std::string text;
  uint64_t bytes;
};

GivenMemoryLimit& TheMemoryLimit() {
  static GivenMemoryLimit limit = {kDefaultMemoryLimit, ParseSize(kDefaultMemoryLimit).value_or(0)};
  return limit;
}

}  // namespace

ErrorOr<void> SetMemoryLimit(const std::string& text) {
  const auto bytes = ParseSize(text);
  if (!bytes) return Error(SizeProblem(text));
  TheMemoryLimit() = {text, *bytes};
  return {};
}

uint64_t MemoryLimit() { return TheMemoryLimit().bytes; }

const std::string& MemoryLimitText() { return TheMemoryLimit().text; }

std::string MemoryLimitWords() {
  return MemoryLimitText() == kDefaultMemoryLimit ? "" : " --memory-limit=" + MemoryLimitText();
}

std::string ExplainMemoryLimit(const std::string& subject, uint64_t limit) {
  return subject + " used more than " + FormatSize(limit) +
         " of memory; --memory-limit=SIZE changes the limit, and 0 disables it";
}

}  // namespace world
}  // namespace cmapsim
