// Keeps a program of cmapsim-cc from running for real by mistake. One that is no fuzzer must run,
// because `configure` builds many. But it must not pass for a search, and must not reach the CMAP
// service of the machine.
#pragma once

#include <span>

#include "sim/api/fuzz/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Such a file makes the program a fuzzer, if cmapsim-cc has built it.
[[nodiscard]] bool ConnectsToCmap(const LoadedFile& file);
// From now on a real connection to CMAP ends the program, unless it runs in a world. Call this
// before all constructors, because that of a library may connect, also in a fuzzer.
void GuardRealService(bool is_fuzzer);
// Ends a program that is no fuzzer if it has got the options of a search.
void RefuseSearchOptions(std::span<char*> arguments);

}  // namespace fuzz
}  // namespace cmapsim
