// The processes of a checkpoint (checkpoint.h): their tree, and what Linux knows of each beside its
// threads, memory and descriptors.
#pragma once

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// `process` must be the calling one.
void SaveProcessFacts(SavedProcess& process);
// Refuses the checkpoint unless each process leads its session and group or has its parent's.
void CheckProcessTree();

// This process becomes the first one that was saved, and begins all others.
[[noreturn]] void RestoreProcesses();
// Puts Linux's new pids into the world's other tables, once all threads have theirs.
void RenumberProcesses();
// Null if no saved process had this pid.
[[nodiscard]] SavedProcess* SavedProcessOf(int pid);

}  // namespace kernel
}  // namespace cmapsim
