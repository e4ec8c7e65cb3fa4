// The log of a world: each system call with its result. Two runs are the same if their logs are.
#pragma once

#include <array>
#include <cstdint>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Logs a system call of this thread, by its number. `arguments` are as the program gave them.
void Record(long call, const std::array<uint64_t, 6>& arguments, long result);

}  // namespace kernel
}  // namespace cmapsim
