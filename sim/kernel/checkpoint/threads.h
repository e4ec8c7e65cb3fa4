// The threads of a checkpoint (checkpoint.h). Each puts what Linux knows of it on its own stack,
// which is saved with the memory.
#pragma once

#include <cstdint>

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Calls `save`, which must not return. This function returns in the thread of each world that is
// restored.
void SaveThread(SavedThread& saved, void (*save)());

// Once memory is restored, these return from SaveThread: in a new thread, or in the calling one.
void BeginSavedThread(const SavedThread& saved);
[[noreturn]] void BecomeSavedThread(const SavedThread& saved);

}  // namespace kernel
}  // namespace cmapsim
