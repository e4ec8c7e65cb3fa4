// Runs a program of cmapsim-cc, each time as a fresh process.
#pragma once

#include <cstdint>
#include <string_view>

#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {

using TestFunction = int (*)(const uint8_t* data, size_t size);

// The program's LLVMFuzzerTestOneInput. If that is null, MainTarget runs in its place.
void SetHandWrittenTarget(TestFunction target);
// The target that calls the program's main. A process may change it until its first run.
[[nodiscard]] FuzzTarget& MainTarget();

// Makes one run.
int RunFresh(RunPurpose purpose, std::string_view input);
// The TestFunction for the engine. It adds the runs that look for leaks and for state that lasts.
int RunInput(const uint8_t* data, size_t size);
// Call this before the program's constructors. The fuzzer then exits without the destructors of the
// program and its libraries: nothing would watch them, and one may remove a pid file.
void SkipDestructors();

}  // namespace fuzz
}  // namespace cmapsim
