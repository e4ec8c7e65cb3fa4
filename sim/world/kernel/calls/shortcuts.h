// Shortcuts: calls that reach the kernel without a signal, in a third of the time.
//
// If one place of a library has made kOften calls, its `mov $NUMBER, %eax` becomes a jump to the
// kernel. The `syscall` behind it stays. A shortcut goes back there if it needs the frame of a
// signal: before a call that begins a thread or has a mask, and after a call if a handler is due.
//
// A program notices no difference: a shortcut keeps its registers, and leaves its stack alone. So
// shortcuts stay when a snapshot goes back.
#pragma once

#include <ucontext.h>

#include <cstdint>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// A jump reaches 2 GiB, so their code is right below the libraries.
inline constexpr uint64_t kShortcutsSize = 8 * kPage;
inline constexpr uint64_t kShortcutsAddress = kFirstMapping - kShortcutsSize;

// Maps the memory for the shortcuts' code, after each exec. Without it no call site is patched.
void MapShortcuts();
// Counts a call that came by a signal, and patches its call site if that is used often.
void CountAndPatchCallSite(const Call& call);
// A shortcut that has carried out a call, but needs a signal frame to return from it, makes a
// second call to get one. If `call` is that one, this function replaces it with the first call,
// sets `result`, and returns true.
[[nodiscard]] bool ResumeUnfinishedCall(Call& call, long& result);

}  // namespace kernel
}  // namespace cmapsim
