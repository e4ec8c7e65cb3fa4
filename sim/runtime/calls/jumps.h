// Replaces longjmp(3) and similar functions, so that cmapsim notices when a client leaves a call
// without returning. A typical client does so from the handler of a timeout's SIGALRM.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace runtime {

// Is called with the stack pointer of each jump's target, and may end the process. Null: none.
[[gnu::visibility("hidden")]] inline void (*g_before_jump)(uintptr_t stack) = nullptr;

}  // namespace runtime
}  // namespace cmapsim
