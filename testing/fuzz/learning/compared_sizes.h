// Collects the numbers with which a program compares the length of a CPG message, so that the
// mutator can give messages these sizes. libFuzzer cannot, because no input contains the length.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Call this before any constructor, in each program of cmapsim-cc.
void FindComparisonHooks();
void WatchSizeComparisons(const LoadedFile& file);
// Sets the length of the message whose callback is running, or that none is.
void SetDeliveredLength(std::optional<size_t> length);
// The latest number of each comparison in the program's code.
[[nodiscard]] std::span<const uint32_t> ComparedSizes();

}  // namespace fuzz
}  // namespace cmapsim
