// The threads of a checkpoint (checkpoint.h). Each puts what Linux knows of it on its own stack,
// which is saved with the memory.
#pragma once

#include <cstdint>

#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Saves the calling thread's state, and then calls `save`, which must not return. This function
// returns in each world that is restored, as setjmp does.
void SaveThread(SavedThread& saved, void (*save)());

// Starts a new thread that returns from SaveThread. Memory must be restored first.
void BeginSavedThread(const SavedThread& saved);
// Makes the calling thread return from SaveThread as the saved one.
[[noreturn]] void BecomeSavedThread(const SavedThread& saved);

}  // namespace kernel
}  // namespace cmapsim
