// Ranges of this process's memory.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace elf {

inline constexpr uintptr_t kPageBytes = 4096;

using Memory = std::span<char>;

template <typename T>
[[nodiscard]] Memory MemoryOf(const T* first, size_t count = 1) {
  return {const_cast<char*>(reinterpret_cast<const char*>(first)), count * sizeof(T)};
}

[[nodiscard]] inline bool LiesIn(const void* address, Memory memory) {
  return address >= memory.data() && address < memory.data() + memory.size();
}

// The aligned words, each of which may be a pointer.
[[nodiscard]] inline std::span<char* const> WordsOf(Memory memory) {
  const size_t skipped =
      std::min(-reinterpret_cast<uintptr_t>(memory.data()) % sizeof(char*), memory.size());
  return {reinterpret_cast<char* const*>(memory.data() + skipped),
          (memory.size() - skipped) / sizeof(char*)};
}

// Cuts `hole` out of the parts.
inline void ExcludeRange(Memory hole, std::vector<Memory>& parts) {
  for (const Memory part : std::exchange(parts, {})) {
    char* const end = part.data() + part.size();
    parts.emplace_back(part.data(), std::clamp(hole.data(), part.data(), end));
    parts.emplace_back(std::clamp(hole.data() + hole.size(), part.data(), end), end);
  }
  std::erase_if(parts, [](Memory part) { return part.empty(); });
}

}  // namespace elf
}  // namespace cmapsim
