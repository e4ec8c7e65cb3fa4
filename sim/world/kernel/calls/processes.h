// What the kernel does for a new program, thread or process.
#pragma once

#include <ucontext.h>

#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {

// Where the kernel itself is linked (BUILD). Only calls from there reach Linux.
inline constexpr uint64_t kKernelAddress = 0x7e8000000000;
inline constexpr uint64_t kKernelSize = uint64_t{1} << 32;

// Makes Linux pass this thread's system calls to the kernel from now on. Returns 0 or -errno.
[[nodiscard]] long CatchCalls();
// Installs this thread's stack for signal handlers. Its stack for shortcuts lies right below.
[[nodiscard]] stack_t UseHandlerStack();

// Marks the robust mutexes that this ending thread holds, so that the next owner gets EOWNERDEAD.
void GiveUpRobustLocks();

// Continues the program with the registers in `context`, as at the return from a signal handler.
extern "C" [[noreturn]] void CmapsimResume(ucontext_t* context);

}  // namespace kernel
}  // namespace cmapsim
