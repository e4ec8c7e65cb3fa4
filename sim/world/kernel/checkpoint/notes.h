// Facts that a checkpoint (checkpoint.h) needs and Linux does not report later, noted as calls run.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// Records the descriptors that the first process was started with; call it at its start. Their
// files are the user's, so a checkpoint neither reads nor marks them.
void NoteInheritedDescriptors();
// After a successful system call: records a listen(2) backlog, or state that cannot be saved.
void NoteForCheckpoint(const Call& call);
// Rules out a checkpoint, because a program has made something that cannot be saved.
void NoteLastingObstacle(std::string_view obstacle);

// Record and look up the listen(2) backlog of a socket, by its inode.
void NoteBacklog(uint64_t socket, int backlog);
[[nodiscard]] int BacklogOf(uint64_t socket);

}  // namespace kernel
}  // namespace cmapsim
