// Memory: see counted.inc. Under the address sanitizer this file defines nothing, because the
// process must use the sanitizer's malloc.
#if !defined(__SANITIZE_ADDRESS__)
#include <elf.h>
#include <sys/auxv.h>

#include <algorithm>
#include <span>

#include "sim/injection/counted/counting.h"

namespace cmapsim {
inline namespace injection {
namespace {

// The dynamic linker allocates a library's thread-local variables at their first use, and ends the
// process if it gets no memory. No library can handle that.
bool IsCodeOfDynamicLinker(void* code) {
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  const auto* const linker = reinterpret_cast<const char*>(getauxval(AT_BASE));
  if (linker == nullptr) return false;
  const auto& header = *reinterpret_cast<const Elf64_Ehdr*>(linker);
  const std::span segments(reinterpret_cast<const Elf64_Phdr*>(linker + header.e_phoff),
                           header.e_phnum);
  const uintptr_t offset = reinterpret_cast<uintptr_t>(code) - reinterpret_cast<uintptr_t>(linker);
  return std::ranges::any_of(segments, [offset](const Elf64_Phdr& segment) {
    return segment.p_type == PT_LOAD && offset - segment.p_vaddr < segment.p_memsz;
  });
}

// `is_new` is false if the call only resizes a block. This function must be inlined, so that
// __builtin_return_address gives the caller of malloc.
template <typename RealCall>
[[gnu::always_inline]] inline void* Allocate(LibcCall id, RealCall real, bool is_new = true) {
  if (!InClient()) return real();
  if (!IsCodeOfDynamicLinker(__builtin_return_address(0)) && CountRealCall(id).error != 0) {
    errno = ENOMEM;
    return nullptr;
  }
  void* const block = real();
  if (block != nullptr && is_new) ++g_program_blocks;
  return block;
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

void* malloc(size_t size) noexcept {
  return Allocate(LibcCall::malloc, [&] { return __libc_malloc(size); });
}

void* calloc(size_t count, size_t size) noexcept {
  return Allocate(LibcCall::calloc, [&] { return __libc_calloc(count, size); });
}

void* realloc(void* block, size_t size) noexcept {
  const auto real = [&] { return __libc_realloc(block, size); };
  return Allocate(LibcCall::realloc, real, block == nullptr);
}

void* memalign(size_t alignment, size_t size) noexcept {
  return Allocate(LibcCall::posix_memalign, [&] { return __libc_memalign(alignment, size); });
}

void free(void* block) noexcept {
  if (block != nullptr && InClient()) --g_program_blocks;
  __libc_free(block);
}

}  // extern "C"

#endif  // !defined(__SANITIZE_ADDRESS__)
