// The processes of a checkpoint (checkpoint.h): their tree, and what Linux knows of each beside its
// threads, memory and descriptors.
#pragma once

#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Of the calling process.
void SaveProcessFacts(SavedProcess& process);
// When all are saved: each one must get its session and group by fork from its parent, or lead it.
void CheckProcessTree();

// This process becomes the first one that was saved, and begins all others.
[[noreturn]] void RestoreProcesses();
// When all threads have their new numbers: the world's other tables get these, too.
void RenumberProcesses();
// Null: none had this number.
[[nodiscard]] SavedProcess* SavedProcessOf(int pid);

}  // namespace kernel
}  // namespace cmapsim
