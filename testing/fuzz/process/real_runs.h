// Keeps a program of cmapsim-cc from running for real by mistake. A program that is no fuzzer must
// still run, because `configure` builds many of them. But its run must not be taken for a search,
// and it must not reach any service of the machine's corosync.
#pragma once

#include <span>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Whether the file imports a function that connects to a service of corosync. If cmapsim-cc has
// built such a file, the program is a fuzzer.
[[nodiscard]] bool ConnectsToCorosync(const LoadedFile& file);
// From now on a real connection to corosync ends the program, unless it runs in a world. Call this
// before all constructors, because that of a library may connect, also in a fuzzer.
void GuardRealService(bool is_fuzzer);
// Ends a program that is no fuzzer if it has got the options of a search.
void RefuseSearchOptions(std::span<char*> arguments);

}  // namespace fuzz
}  // namespace cmapsim
