// The ways in which a fresh process ends by itself. Each of them ends only the input.
#pragma once

#include <csignal>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// What takes the place of the C library's functions.
[[nodiscard]] Functions ExitFunctions();
// With HasReasonToGiveUp a program may end abnormally on purpose, and that ends only the input.
[[nodiscard]] Functions AbortFunctions();
// The same for a trap. If this returns true, the handler of that real signal must return at once.
[[nodiscard]] bool GivesUpAtTrap(int signal, const siginfo_t& info, ucontext_t& context);
// Whether the program may end abnormally on purpose: an allocation has failed, a peer has sent
// an edited or invented message, or it has just started a helper that runs no code here.
[[nodiscard]] bool HasReasonToGiveUp();
// Call this when such an end is taken as no finding. The summary counts those after a helper.
void CountDeliberateAbort();
// Set this while the program's constructors run. The atexit(3) handlers that they register then run
// at the end of each input, and not when the fuzzer exits. Handlers whose code lies in
// `fuzzers_code` are the exception: they stay with the fuzzer's process.
void SetConstructing(bool is_constructing, Memory fuzzers_code = {});
// Gives the next input the handlers of the constructors. A fuzz target gets none of them, because
// it may still use its objects after `run`.
void ResetExitHandlers(bool has_main);
// The memory of the registered handlers, whose arguments keep blocks from counting as leaked.
[[nodiscard]] Memory ExitHandlers();
[[noreturn]] void ExitProcess(int status);

}  // namespace fuzz
}  // namespace cmapsim
