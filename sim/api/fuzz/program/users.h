// The user and the group of a fuzzed program. They belong to one input: a real setuid(2) would
// last, and the fuzzer could not write its files any more.
#pragma once

#include "sim/api/fuzz/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// What takes the place of the C library's functions.
[[nodiscard]] Functions UserFunctions();
// Gives the program the ids of the fuzzer's process again.
void ResetUser();

}  // namespace fuzz
}  // namespace cmapsim
