// The ways in which a fresh process ends by itself. Each of them ends only the input.
#pragma once

#include "sim/api/fuzz/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// What takes the place of the C library's functions.
[[nodiscard]] Functions ExitFunctions();
// While this holds, the program's constructors run. Each input then has the handlers of atexit(3)
// that they register, and the fuzzer's own process has none of them but those in `fuzzers_code`.
void SetConstructing(bool is_constructing, Memory fuzzers_code = {});
void ResetExitHandlers();
// They hold the handlers' arguments.
[[nodiscard]] Memory ExitHandlers();
[[noreturn]] void ExitProcess(int status);

}  // namespace fuzz
}  // namespace cmapsim
