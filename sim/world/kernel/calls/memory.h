// The layout of a program's address space. The kernel places mappings and the heap itself, so their
// addresses are the same in each run.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

inline constexpr uint64_t kFirstMapping = 0x7e9000000000;
inline constexpr uint64_t kHeap = 0x555700000000;
inline constexpr uint64_t kMostHeap = uint64_t{1} << 36;
inline constexpr uint64_t kLargePage = uint64_t{2} << 20;
// With WorldConfig::large_pages, the service's mappings of at least this size get large pages.
inline constexpr uint64_t kLeastInLargePages = 8 * kLargePage;

// Reserves `size` bytes of address space and a gap of one page. Returns their start.
[[nodiscard]] uint64_t ReserveAddresses(uint64_t size);
// Passes brk(2) to Linux from now on: an adopted process has a heap already.
void LeaveHeapToLinux();
// What ReserveAddresses returns next, and the end of the heap's last page. A snapshot saves both.
[[nodiscard]] uint64_t NextAddress();
[[nodiscard]] uint64_t HeapEnd();
[[nodiscard]] bool IsInHeap(uint64_t address);

}  // namespace kernel
}  // namespace cmapsim
