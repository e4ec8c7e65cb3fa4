// Stands between a program of cmapsim-cc and the sanitizer's allocator, to make allocations of the
// program's own code fail, and to keep the blocks of constructors (program_heap.h).
//
// The sanitizer is linked into the program, which therefore imports none of its functions. So
// cmapsim-cc gives the linker --wrap=NAME for each __wrap_NAME that this library exports.
#pragma once

#include <cstdint>
#include <span>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

void WrapAllocations(const LoadedFile& file);
// `failing` has the numbers of the allocations that are to fail, and must outlive the input.
void BeginAllocations(std::span<const int64_t> failing);
// Whether an allocation has failed in this input.
[[nodiscard]] bool HasAllocationFailed();

}  // namespace fuzz
}  // namespace cmapsim
