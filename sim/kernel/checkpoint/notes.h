// What a world that will be saved (checkpoint.h) notes of calls, because Linux does not tell it
// later.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// In the first process, at its start. What these descriptors lead to is the user's, so a checkpoint
// neither reads nor marks it.
void NoteInheritedDescriptors();
// After a call that has succeeded, and that Linux has carried out.
void NoteForCheckpoint(const Call& call);
// A program has made something that a checkpoint would lack.
void NoteLastingObstacle(std::string_view obstacle);

// The length of the queue of a listening socket, by its inode.
void NoteBacklog(uint64_t socket, int backlog);
[[nodiscard]] int BacklogOf(uint64_t socket);

}  // namespace kernel
}  // namespace cmapsim
