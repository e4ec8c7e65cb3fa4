// The memory of a process in a checkpoint (checkpoint.h): its mappings, and those of their pages
// that neither a file nor zeros give back.
#pragma once

#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

void SaveMemory(SavedProcess& process);
// Recreates the saved mappings in the calling process, which has only the kernel so far. This also
// gives the kernel's variables their saved values.
void RestoreMemory(const SavedProcess& process);

}  // namespace kernel
}  // namespace cmapsim
