#include "testing/fuzz/process/library_memory.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "testing/fuzz/memory/connection_heap.h"
#include "testing/fuzz/process/program_heap.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

char* CopyOf(const char* text, size_t most) {
  const size_t size = strnlen(text, most);
  void* const copy = LibraryMemory::Get().Allocate(size + 1);
  return static_cast<char*>(copy == nullptr ? nullptr : std::memcpy(copy, text, size));
}

Functions HeapOfLibqb() {
  const auto calloc = [](size_t count, size_t size) {
    return __builtin_mul_overflow(count, size, &size) ? nullptr
                                                      : LibraryMemory::Get().Allocate(size);
  };
  return {
      {"malloc", Address(+[](size_t size) { return LibraryMemory::Get().Allocate(size); })},
      {"calloc", Address(+calloc)},
      {"realloc", Address(+[](void* block, size_t size) {
         return LibraryMemory::Get().Reallocate(block, size);
       })},
      {"free", Address(+[](void* block) { LibraryMemory::Get().Free(block); })},
      {"strdup", Address(+[](const char* text) { return CopyOf(text, SIZE_MAX); })},
      {"strndup", Address(&CopyOf)},
  };
}

}  // namespace

LibraryMemory& LibraryMemory::Get() {
  static auto* const memory = new LibraryMemory;
  return *memory;
}

void LibraryMemory::Adopt(const std::vector<LoadedFile>& files) {
  for (const LoadedFile& file : files) {
    if (file.IsNamed("libqb.so")) file.Rebind(HeapOfLibqb());
    if (file.IsNamed("libqb.so") || file.IsNamed("libcmap.so"))
      std::ranges::copy(file.Data(), std::back_inserter(variables_));
  }
}

void LibraryMemory::BeginInput() {
  if (std::exchange(phase_, Phase::kInInput) != Phase::kBeforeInputs) return;
  lasting_.swap(blocks_);
  for (const auto& [block, size] : lasting_)
    variables_.emplace_back(static_cast<char*>(block), size);
  for (const Memory part : variables_) saved_.Add(part);
}

void LibraryMemory::EndInput() {
  for (const auto& [block, size] : blocks_) std::free(block);
  blocks_.clear();
  ConnectionHeap::Get().Clear();
  saved_.Restore();
  phase_ = Phase::kBetweenInputs;
}

void* LibraryMemory::Allocate(size_t size) {
  if (void* const block = ConnectionHeap::Get().Allocate(size)) return block;
  void* const block = std::calloc(1, size);
  if (phase_ != Phase::kBetweenInputs && block != nullptr) blocks_[block] = size;
  return block;
}

void* LibraryMemory::Reallocate(void* block, size_t size) {
  const Blocks& owner = lasting_.contains(block) ? lasting_ : blocks_;
  const auto old = owner.find(block);
  const auto old_size = old == owner.end() ? ConnectionHeap::Get().SizeOf(block) : old->second;
  if (block != nullptr && !old_size) return ProgramHeap::Reallocate(block, size);
  const size_t kept = std::min(size, old_size.value_or(0));
  void* const fresh = Allocate(size);
  if (fresh == nullptr || block == nullptr) return fresh;
  std::memcpy(fresh, block, kept);
  Free(block);
  return fresh;
}

// A block that is unknown here is passed on too, so that the sanitizer reports a double free.
void LibraryMemory::Free(void* block) {
  if (ConnectionHeap::Get().SizeOf(block) || lasting_.contains(block)) return;
  blocks_.erase(block);
  ProgramHeap::Free(block);
}

}  // namespace fuzz
}  // namespace cmapsim
