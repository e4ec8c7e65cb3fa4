#include "sim/world/kernel/calls/zeros.h"

#include <sys/mman.h>

#include <array>
#include <cstddef>
#include <string_view>
#include <type_traits>

#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/checkpoint/borrowed.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Below this size, writing the zeros is faster than a system call.
constexpr size_t kLeastGivenBack = 3 * kPage;

struct {
  void* (*memset)(void*, int, size_t);
  void* (*calloc)(size_t, size_t);
  void* (*malloc)(size_t);
} c_library;

// knet clears 256 KiB of its stack for each packet. glibc's descriptor of a thread is at the top of
// its stack, but that of the first thread is below it.
bool IsOnOwnStack(uint64_t address) {
  const auto here = reinterpret_cast<uint64_t>(__builtin_frame_address(0));
  uint64_t thread = 0;
  asm("mov %%fs:0, %0" : "=r"(thread));
  return address > here && (address < thread || thread < here);
}

// A buffer that is cleared again and again is in use: pages given back would only fault in again.
bool IsClearedOften(uint64_t address) {
  constexpr uint64_t kMostTimes = 16;
  struct Buffer {
    uint64_t address;
    uint64_t times;
  };
  static std::array<Buffer, 61> last_cleared;
  Buffer& buffer = last_cleared[address / 16 % last_cleared.size()];
  if (buffer.address != address) buffer = {address, 0};
  return ++buffer.times > kMostTimes;
}

// Returns whether the pages are zeros now.
bool ReleasePages(uint64_t begin, uint64_t size) {
  const auto advise = [&](int advice) { return Syscall(SYS_madvise, begin, size, advice) == 0; };
  CopyBorrowed(begin, size, /*keeps_bytes=*/true);
  if (IsInHeap(begin)) return advise(MADV_DONTNEED);
  // MADV_REMOVE works only on a shared file. MADV_DONTNEED gives zeros only in private anonymous
  // memory, so test for such memory with MADV_FREE, which fails elsewhere.
  return advise(MADV_REMOVE) || (advise(MADV_FREE) && advise(MADV_DONTNEED));
}

[[gnu::noinline]] void* ClearLazily(void* to, size_t size) {
  const auto at = reinterpret_cast<uint64_t>(to);
  // Gives back only whole large pages, because Linux splits one that is given back in part.
  const uint64_t page = size >= kLeastInLargePages ? kLargePage : kPage;
  const uint64_t begin = (at + page - 1) & ~(page - 1);
  const uint64_t end = (at + size) & ~(page - 1);
  if (end <= begin || IsOnOwnStack(at) || IsClearedOften(at) || !ReleasePages(begin, end - begin)) {
    return c_library.memset(to, 0, size);
  }
  c_library.memset(reinterpret_cast<void*>(end), 0, at + size - end);
  return c_library.memset(to, 0, begin - at);
}

// LazyMemset and LazyCalloc are called by the program directly, so they run on its stack.
void* LazyMemset(void* to, int byte, size_t size) {
  return size < kLeastGivenBack || byte != 0 ? c_library.memset(to, byte, size)
                                             : ClearLazily(to, size);
}

void* LazyCalloc(size_t count, size_t each) {
  size_t size = 0;
  if (__builtin_mul_overflow(count, each, &size) || size < kLeastGivenBack ||
      c_library.malloc == nullptr || c_library.memset == nullptr) {
    return c_library.calloc(count, each);
  }
  void* const bytes = c_library.malloc(size);
  return bytes == nullptr ? nullptr : ClearLazily(bytes, size);
}

// Saves the slot's function in `original`, and puts in `lazy` unless that is null.
template <typename Function>
void ReplaceSlot(uint64_t& slot, Function*& original, std::type_identity_t<Function*> lazy) {
  original = reinterpret_cast<Function*>(slot);
  if (lazy != nullptr) slot = reinterpret_cast<uint64_t>(lazy);
}

}  // namespace

void BindLazyZeros(std::string_view function, uint64_t& slot) {
  if (function == "memset") ReplaceSlot(slot, c_library.memset, &LazyMemset);
  if (function == "calloc") ReplaceSlot(slot, c_library.calloc, &LazyCalloc);
  if (function == "malloc") ReplaceSlot(slot, c_library.malloc, nullptr);
}

}  // namespace kernel
}  // namespace cmapsim
