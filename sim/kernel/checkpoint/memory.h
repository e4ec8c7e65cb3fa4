// The memory of a process in a checkpoint (checkpoint.h): its mappings, and those of their pages
// that neither a file nor zeros give back.
#pragma once

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

void SaveMemory(SavedProcess& process);
// In a process that has only the kernel. Afterwards the kernel's variables are those that were
// saved.
void RestoreMemory(const SavedProcess& process);

}  // namespace kernel
}  // namespace cmapsim
