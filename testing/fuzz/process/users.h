// The user and the group of a fuzzed program. They belong to one input: a real setuid(2) would
// last, and the fuzzer could not write its files any more.
#pragma once

#include <sys/types.h>

#include <functional>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// What takes the place of the C library's functions.
[[nodiscard]] Functions UserFunctions();
// Gives the program its first ids again: those of the fuzzer's process, or those of root.
void ResetUser();
// Calls `connects`, which runs the program. If the program does not connect, it is run again as
// root. It stays root in all inputs if it connects only then.
void LearnUser(const std::function<bool()>& connects);
[[nodiscard]] uid_t EffectiveUser();
[[nodiscard]] gid_t EffectiveGroup();

}  // namespace fuzz
}  // namespace cmapsim
