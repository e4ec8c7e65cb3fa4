// The descriptors of a checkpoint (checkpoint.h). The first process of a restored world makes all
// that they lead to, and each other process inherits that and keeps what is its own.
#pragma once

#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Saves the calling process's descriptors, epoll registrations and file locks into `process`.
void SaveDescriptors(SavedProcess& process);

// Recreates all open files in the first process, after RestoreFiles and before it forks the others.
void RestoreOpenFiles();
// Gives this process its saved descriptors, and closes all others but the world's own.
void RestoreDescriptors(const SavedProcess& process);

}  // namespace kernel
}  // namespace cmapsim
