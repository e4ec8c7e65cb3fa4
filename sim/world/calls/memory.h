// Where the memory of programs is.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace world {

inline constexpr uint64_t kFirstMapping = 0x7e9000000000;

// Addresses that nothing else gets, from there on.
[[nodiscard]] uint64_t TakeAddresses(uint64_t size);
// For a process that has a heap of the kernel's already.
void LeaveHeapToKernel();
// The next of them, and the end of the heap's last page.
[[nodiscard]] uint64_t NextAddress();
[[nodiscard]] uint64_t HeapEnd();

}  // namespace world
}  // namespace cmapsim
