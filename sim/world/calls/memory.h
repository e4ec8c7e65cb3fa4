// Where the memory of programs is.
#pragma once

#include <cstdint>

namespace cmapsim::inline world {

// Addresses that nothing else gets.
[[nodiscard]] uint64_t TakeAddresses(uint64_t size);
// For a process that has a heap of the kernel's already.
void LeaveHeapToKernel();

}  // namespace cmapsim::world
