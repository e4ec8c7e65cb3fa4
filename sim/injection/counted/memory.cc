// Memory: see counted.inc. Under the address sanitizer this file defines nothing, because the
// process must use the sanitizer's malloc.
#if !defined(__SANITIZE_ADDRESS__)
#include <malloc.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>
#include <cstdio>
#include <cstdlib>

#include "sim/injection/counted/counting.h"
#include "sim/plan/client/build_library.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace injection {
namespace {

// A block of a library under test may end in a trailer. It tells the block from the harness's, and
// is the red zone for ASan.
constexpr size_t kTrailer = 16;
// glibc's size of a chunk lies before its block.
constexpr size_t kChunkHeader = 8;

bool HasTrailers() { return g_marks_client_blocks || MarksShadow(); }

uintptr_t& LastWordOf(void* block) {
  return static_cast<uintptr_t*>(block)[malloc_usable_size(block) / sizeof(uintptr_t) - 1];
}

uintptr_t TagOf(void* block) { return ~reinterpret_cast<uintptr_t>(block); }

// Returns whether the block is the client's.
bool RemoveTrailer(void* block) {
  if (malloc_usable_size(block) == 0 || LastWordOf(block) != TagOf(block)) return false;
  LastWordOf(block) = 0;
  --g_program_blocks;
  return true;
}

void UnmarkChunk(void* block) {
  Unmark(static_cast<char*>(block) - kChunkHeader, kChunkHeader + malloc_usable_size(block));
}

// Keeps a freed block for a while, so that ASan sees a use of it. Returns an older one, or null.
void* Quarantine(void* block) {
  constexpr size_t kMostMarked = 16384;
  static std::array<std::atomic<void*>, 256> blocks;
  static std::atomic<size_t> next;
  if (malloc_usable_size(block) <= kMostMarked) {
    MarkFreed(block, malloc_usable_size(block) - 1);
    block = blocks[next++ % blocks.size()].exchange(block);
  }
  if (block != nullptr) UnmarkChunk(block);
  return block;
}

// `real` allocates so many bytes, or resizes `old`. This function must be inlined, so that
// __builtin_return_address gives the caller of malloc.
template <typename RealCall>
[[gnu::always_inline]] inline void* Allocate(LibcCall id, size_t size, RealCall real,
                                             void* old = nullptr) {
  const bool of_client = InClient();
  // The dynamic linker allocates a library's thread-local variables at their first use, and ends
  // the process if it gets no memory. No library can handle that.
  const bool of_linker = of_client && LoadedFile::IsInDynamicLinker(__builtin_return_address(0));
  if (of_client && !of_linker && CountRealCall(id).error != 0) {
    errno = ENOMEM;
    return nullptr;
  }
  if (!HasTrailers()) {
    void* const block = real(size);
    if (of_client && block != nullptr && old == nullptr) ++g_program_blocks;
    return block;
  }
  // As on the virtual host, a thread's thread-local variables do not count.
  const bool was_marked = old != nullptr && RemoveTrailer(old);
  if (was_marked && MarksShadow()) UnmarkChunk(old);
  if (!was_marked && (!of_client || of_linker)) return real(size);
  void* const block = real(std::max(size, size + kTrailer));
  if (block == nullptr) return nullptr;
  LastWordOf(block) = TagOf(block);
  ++g_program_blocks;
  if (MarksShadow()) MarkAllocated(block, size, malloc_usable_size(block), kChunkHeader);
  return block;
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

void* malloc(size_t size) noexcept { return Allocate(LibcCall::malloc, size, &__libc_malloc); }

void* calloc(size_t count, size_t size) noexcept {
  size_t bytes = 0;
  if (__builtin_mul_overflow(count, size, &bytes)) bytes = SIZE_MAX;
  return Allocate(LibcCall::calloc, bytes, [](size_t all) { return __libc_calloc(1, all); });
}

void* realloc(void* block, size_t size) noexcept {
  const auto real = [block](size_t all) { return __libc_realloc(block, all); };
  return Allocate(LibcCall::realloc, size, real, block);
}

void* memalign(size_t alignment, size_t size) noexcept {
  const auto real = [alignment](size_t all) { return __libc_memalign(alignment, all); };
  return Allocate(LibcCall::posix_memalign, size, real);
}

void free(void* block) noexcept {
  if (block == nullptr) return;
  if (!HasTrailers()) {
    if (InClient()) --g_program_blocks;
  } else if (MarksShadow() && IsMarkedFreed(block)) {
    std::fputs("free(): double free\n", stderr);
    std::abort();
  } else if (RemoveTrailer(block) && MarksShadow()) {
    block = Quarantine(block);
  }
  __libc_free(block);
}

}  // extern "C"

#endif  // !defined(__SANITIZE_ADDRESS__)
