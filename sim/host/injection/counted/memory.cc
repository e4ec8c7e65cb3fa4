// Memory: see counted.inc. Under the address sanitizer this file defines nothing, because the
// process must use the sanitizer's malloc.
#if !defined(__SANITIZE_ADDRESS__)
#include "sim/host/injection/counted/counting.h"

namespace cmapsim {
inline namespace injection {
namespace {

// `is_new`: it is one block more.
template <typename RealCall>
void* Allocate(LibcCall id, RealCall real, bool is_new = true) {
  if (!InClient()) return real();
  if (CountRealCall(id).error != 0) {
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
