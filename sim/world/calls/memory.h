// Where the memory of programs is.
#pragma once

#include <cstdint>

namespace cmapsim::inline world {

// Addresses that nothing else gets.
[[nodiscard]] uint64_t TakeAddresses(uint64_t size);
// For a process that has a heap of the kernel's already.
void LeaveHeapToKernel();
// The next of them, and the end of the heap's last page.
[[nodiscard]] uint64_t NextAddress();
[[nodiscard]] uint64_t HeapEnd();

}  // namespace cmapsim::world
