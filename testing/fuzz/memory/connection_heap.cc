#include "testing/fuzz/memory/connection_heap.h"

#include <sys/mman.h>

#include <cstring>
#include <utility>

#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr size_t kSmallBytes = size_t{16} << 20;
constexpr size_t kBlockHeader = 16;
// libqb allocates a block of this size for each connection, and hardly ever touches it.
constexpr size_t kLargeBlock = size_t{1} << 20;
constexpr size_t kLargeBlocks = 256;
constexpr size_t kHeapBytes = kSmallBytes + kLargeBlocks * kLargeBlock;

}  // namespace

ConnectionHeap::ConnectionHeap() : small_(ReserveZeroPages(kHeapBytes, MAP_PRIVATE)) {}

ConnectionHeap& ConnectionHeap::Get() {
  static auto* const heap = new ConnectionHeap;
  return *heap;
}

void* ConnectionHeap::Allocate(size_t size) {
  if (t_running_call.function == nullptr || size > kLargeBlock) return nullptr;
  if (size > kLargeBlock / 2)
    return large_count_ == kLargeBlocks ? nullptr
                                        : small_ + kSmallBytes + large_count_++ * kLargeBlock;
  const size_t taken = (size / kBlockHeader + 2) * kBlockHeader;
  if (small_size_ + taken > kSmallBytes) return nullptr;
  char* const header = small_ + std::exchange(small_size_, small_size_ + taken);
  std::memcpy(header, &size, sizeof size);
  return header + kBlockHeader;
}

std::optional<size_t> ConnectionHeap::SizeOf(const void* block) const {
  if (block < small_ || block >= small_ + kHeapBytes) return std::nullopt;
  size_t size = kLargeBlock;
  if (block < small_ + kSmallBytes)
    std::memcpy(&size, static_cast<const char*>(block) - kBlockHeader, sizeof size);
  return size;
}

void ConnectionHeap::Clear() {
  std::memset(small_, 0, std::exchange(small_size_, 0));
  // For pages that were hardly ever touched, discarding all is quicker than asking which were.
  const Memory large(small_ + kSmallBytes, std::exchange(large_count_, 0) * kLargeBlock);
  if (madvise(large.data(), large.size(), MADV_DONTNEED) != 0) ZeroTouchedPages(large);
}

}  // namespace fuzz
}  // namespace cmapsim
