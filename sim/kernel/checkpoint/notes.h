// Facts that a checkpoint (checkpoint.h) needs and Linux does not report later, noted as calls run.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// In the first process, at its start. What these descriptors lead to is the user's, so a checkpoint
// neither reads nor marks it.
void NoteInheritedDescriptors();
// Call after each system call that Linux has carried out successfully.
void NoteForCheckpoint(const Call& call);
// Rules out a checkpoint, because a program has made something that cannot be saved.
void NoteLastingObstacle(std::string_view obstacle);

// The length of the queue of a listening socket, by its inode.
void NoteBacklog(uint64_t socket, int backlog);
[[nodiscard]] int BacklogOf(uint64_t socket);

}  // namespace kernel
}  // namespace cmapsim
