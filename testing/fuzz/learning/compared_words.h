// Collects the constant texts with which a program compares, so that the mutator can give them to
// keys as whole values. libFuzzer keeps only as many characters as the shorter operand has.
#pragma once

#include <span>
#include <string_view>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

void WatchComparisons(const LoadedFile& file);
// In the order in which the program has first used them.
[[nodiscard]] std::span<const std::string_view> ComparedWords();

}  // namespace fuzz
}  // namespace cmapsim
