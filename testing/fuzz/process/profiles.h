// Keeps the coverage that llvm-cov shows for shared libraries. Each library that was built with
// -fprofile-instr-generate has counters and a runtime of its own. cmapsim-cc has the linker keep
// those of the program (testing/cc/kept.ld).
#pragma once

#include <vector>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Has the library's profile written when the fuzzer exits, and returns its counters, which must not
// be restored. Call it once for each library. Empty: the library has no profile.
[[nodiscard]] std::vector<Memory> KeepProfileOf(const LoadedFile& library);

}  // namespace fuzz
}  // namespace cmapsim
