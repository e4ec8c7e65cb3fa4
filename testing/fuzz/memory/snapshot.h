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

#include <functional>
#include <string>
#include <vector>

#include "sim/runtime/elf/memory_ranges.h"

namespace cmapsim {
inline namespace fuzz {

// Maps zeros that need no memory until they are touched. `sharing` is MAP_PRIVATE or MAP_SHARED.
[[nodiscard]] char* ReserveZeroPages(size_t size, int sharing);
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
