// What Linux says about ptrace(2) on a process.
#pragma once

#include <sys/types.h>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace debug {

// Whether a debugger that this process starts may attach. The error says what to change.
[[nodiscard]] ErrorOr<void> CheckPtrace(pid_t pid);

}  // namespace debug
}  // namespace cmapsim
