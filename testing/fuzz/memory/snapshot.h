// Saves parts of the memory, and copies them back.
//
//   Snapshot snapshot;
//   snapshot.Add(file.Data());
//   snapshot.Restore();
//
// Most variables are zeros that no input touches, such as 260 KiB of libqb. Such pages are given
// back to Linux, which then tells which of them were touched. The worker's TargetMemory cannot
// serve here, because it needs the handler of SIGSEGV, which belongs to the sanitizer.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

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

// Maps zeros that need no memory until they are touched. `sharing` is MAP_PRIVATE or MAP_SHARED.
[[nodiscard]] char* ReserveZeroPages(size_t size, int sharing);
// Cuts `hole` out of the parts.
void ExcludeRange(Memory hole, std::vector<Memory>& parts);
// Calls `take` for each page that has been read or written, with the part of it inside `memory`.
void ForEachTouchedPage(Memory memory, const std::function<void(Memory)>& take);
// Fills an anonymous mapping with zeros again.
void ZeroTouchedPages(Memory memory);

class Snapshot {
 public:
  void Add(Memory memory);
  void Restore() const;

 private:
  std::vector<std::pair<char*, std::string>> copies_;
  std::vector<Memory> zeros_;
};

}  // namespace fuzz
}  // namespace cmapsim
