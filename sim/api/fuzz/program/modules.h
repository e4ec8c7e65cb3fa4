// The modules that a program loads with dlopen(3). cmapsim loads those of the learning runs before
// the first input, so that they are restored like the libraries that the program is linked with.
#pragma once

#include <string>
#include <vector>

#include "sim/api/fuzz/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Loads them for good, in this order. Returns false if one cannot be loaded.
[[nodiscard]] bool LoadModules(const std::vector<std::string>& paths);
// Gives the file a dlclose(3) that unloads nothing whose coverage counters the fuzzer reads.
void WrapUnloading(const LoadedFile& file);

}  // namespace fuzz
}  // namespace cmapsim
