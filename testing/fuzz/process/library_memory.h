// Restores the variables and the heap of libcmap and libqb after each input.
//
//   LibraryMemory::Get().Adopt(files);    // when the program is loaded
//   memory.BeginInput();
//   memory.EndInput();
//
// They keep tables of handles, and leak after some faults. What libcmap
// allocates itself stays as it is, because clients free its strings.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/memory/snapshot.h"

namespace cmapsim {
inline namespace fuzz {

class LibraryMemory {
 public:
  [[nodiscard]] static LibraryMemory& Get();

  void Adopt(const std::vector<LoadedFile>& files);
  // Call this in place of BeginInput and EndInput if a FreshProcess restores these libraries.
  void LeaveToProcess() { phase_ = Phase::kBetweenInputs; }
  // The first call saves what EndInput goes back to.
  void BeginInput();
  void EndInput();

  // For libqb. Each block is filled with zeros.
  [[nodiscard]] void* Allocate(size_t size);
  [[nodiscard]] void* Reallocate(void* block, size_t size);
  void Free(void* block);

 private:
  using Blocks = std::unordered_map<void*, size_t>;  // with their sizes
  enum class Phase : uint8_t { kBeforeInputs, kInInput, kBetweenInputs };

  Phase phase_ = Phase::kBeforeInputs;
  std::vector<std::span<char>> variables_;
  Blocks blocks_;
  Blocks lasting_;  // they were there before the first input, and are never freed
  Snapshot saved_;
};

}  // namespace fuzz
}  // namespace cmapsim
