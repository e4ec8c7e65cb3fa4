// The processes of a checkpoint (checkpoint.h): their tree, and what Linux knows of each beside its
// threads, memory and descriptors.
#pragma once

#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Saves the calling process's parent, session, group, umask, directory, signal actions and limits.
void SaveProcessFacts(SavedProcess& process);
// Refuses the checkpoint unless each process leads its session and group or has its parent's.
void CheckProcessTree();

// Turns this process into the first saved one, and recreates all others.
[[noreturn]] void RestoreProcesses();
// Puts Linux's new pids into the world's other tables, once all threads have theirs.
void RenumberProcesses();
// The process that had this Linux pid when the world was saved, or null.
[[nodiscard]] SavedProcess* SavedProcessOf(int pid);

}  // namespace kernel
}  // namespace cmapsim
