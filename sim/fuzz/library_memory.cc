#include "sim/fuzz/library_memory.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sim/calls/caller.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// libqb allocates 1 MiB for each connection, and never touches it. In the heap of a sanitizer that
// takes several times as long as all the rest of an input.
constexpr size_t kMapped = size_t{512} << 10;

void Release(void* block, size_t size) {
  const HarnessScope unwatched;
  size >= kMapped ? void(Real().munmap(block, size)) : std::free(block);
}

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
    if (file.IsNamed("libqb.so") || file.IsNamed("libcmap.so")) variables_.push_back(file.Data());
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
  for (const auto& [block, size] : blocks_) Release(block, size);
  blocks_.clear();
  saved_.Restore();
  phase_ = Phase::kBetweenInputs;
}

void* LibraryMemory::Allocate(size_t size) {
  const bool is_noted = phase_ != Phase::kBetweenInputs;
  void* block = nullptr;
  if (is_noted && size >= kMapped) {
    const HarnessScope unwatched;
    block = Real().mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (block == MAP_FAILED) return nullptr;
  } else {
    block = std::calloc(1, size);
  }
  if (is_noted && block != nullptr) blocks_[block] = size;
  return block;
}

void* LibraryMemory::Reallocate(void* block, size_t size) {
  const Blocks& owner = lasting_.contains(block) ? lasting_ : blocks_;
  const auto old = owner.find(block);
  if (block != nullptr && old == owner.end()) return std::realloc(block, size);
  const size_t kept = block == nullptr ? 0 : std::min(size, old->second);
  void* const fresh = Allocate(size);
  if (fresh == nullptr || block == nullptr) return fresh;
  std::memcpy(fresh, block, kept);
  Free(block);
  return fresh;
}

// The sanitizer gets a block that is unknown here, and so it reports a second free.
void LibraryMemory::Free(void* block) {
  if (lasting_.contains(block)) return;
  const auto own = blocks_.extract(block);
  Release(block, own ? own.mapped() : 0);
}

}  // namespace fuzz
}  // namespace cmapsim
