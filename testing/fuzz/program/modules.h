// The modules that a program loads with dlopen(3). cmapsim loads those of the learning runs before
// the first input, so that they are restored like the libraries that the program is linked with.
#pragma once

#include <functional>

#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/search/trial.h"

namespace cmapsim {
inline namespace fuzz {

// Makes a trial. If that loads modules, this process loads them too, gives each to `adopt`, and
// makes the trial again. It leaves them alone if the program would notice the difference.
[[nodiscard]] Trial TryWithModules(const std::function<void()>& run,
                                   void (*adopt)(const LoadedFile&));
// Gives the file a dlclose(3) that unloads nothing whose coverage counters the fuzzer reads, and a
// dlopen(3) that restores a module which the program has unloaded.
void WrapDlopenAndDlclose(const LoadedFile& file);

}  // namespace fuzz
}  // namespace cmapsim
