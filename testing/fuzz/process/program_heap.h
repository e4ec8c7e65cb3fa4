// Follows the blocks of AddressSanitizer's heap in a program that cmapsim-cc has built.
//
//   ProgramHeap::Get().Watch();               // before any constructor
//   heap.MakeLasting(variables);              // what constructors have allocated is never freed
//   heap.FreeUnreachableBlocks(of_libc);      // frees what inputs have left
//
// The C library keeps some blocks that an input has made it allocate, such as the time zone. So the
// others are found as a garbage collector finds them: each word that points into a block keeps it.
// The dynamic linker has its pointers in memory of its own, so its blocks are left alone.
#pragma once

#include <cstdint>
#include <unordered_map>
#include <vector>

#include "testing/fuzz/memory/snapshot.h"

namespace cmapsim {
inline namespace fuzz {

class ProgramHeap {
 public:
  struct Lost {
    size_t count = 0;
    void* newest = nullptr;
  };

  [[nodiscard]] static ProgramHeap& Get();
  // Call this on the thread that will run the inputs.
  void Watch();

  // Returns the blocks that the roots reach.
  std::vector<Memory> MakeLasting(std::vector<Memory> roots);
  // free(3) and realloc(3), except that a lasting block is only poisoned until the next input.
  static void Free(void* block);
  [[nodiscard]] static void* Reallocate(void* block, size_t size);
  // Returns false, and does nothing, unless the block is a lasting one.
  bool RetireIfLasting(void* block);

  void BeginInput();
  [[nodiscard]] bool IsOfThisInput(void* block) const;
  // The blocks of this input are never freed.
  void ExemptInputBlocksFromFreeing();
  [[nodiscard]] bool HasMuchGarbage() const;
  void FreeUnreachableBlocks(std::vector<Memory> roots);
  // The blocks of this input that the roots do not reach.
  [[nodiscard]] Lost FindUnreachableBlocks(std::vector<Memory> roots);

 private:
  enum class Owner : uint8_t { kOthers, kLinker, kInput, kLasting, kRetired };
  struct Block {
    size_t size;
    uint64_t number;
    Owner owner;
    bool is_reached = false;
  };

  template <auto kAllocate, typename... Arguments>
  static void* AllocateForLinker(Arguments... arguments);
  void MarkReachableBlocks(std::vector<Memory> roots);
  // Also true of a lasting block that this input has freed.
  [[nodiscard]] bool IsLasting(void* block) const;

  std::unordered_map<void*, Block> blocks_;
  std::vector<void*> retired_;
  uint64_t next_number_ = 0;
  uint64_t first_of_input_ = 0;
  size_t weight_ = 0;  // of all blocks
  size_t collected_weight_ = 0;
};

}  // namespace fuzz
}  // namespace cmapsim
