// Where the memory of programs is.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

inline constexpr uint64_t kFirstMapping = 0x7e9000000000;
inline constexpr uint64_t kLargePage = uint64_t{2} << 20;
// With WorldConfig::large_pages, a mapping of the service has them from this size on.
inline constexpr uint64_t kLeastInLargePages = 8 * kLargePage;

// Addresses that nothing else gets, from there on.
[[nodiscard]] uint64_t TakeAddresses(uint64_t size);
// For a process that has a heap of Linux's already.
void LeaveHeapToLinux();
// The next of them, and the end of the heap's last page.
[[nodiscard]] uint64_t NextAddress();
[[nodiscard]] uint64_t HeapEnd();
[[nodiscard]] bool IsInHeap(uint64_t address);

}  // namespace kernel
}  // namespace cmapsim
