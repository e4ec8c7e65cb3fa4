// The outside's part of a checkpoint (sim/world/kernel/checkpoint/checkpoint.h): the shared memory
// and the world's directory. All of it is in one file, which was the memory of the world that it
// saves.
//
//   FinishCheckpoint(directory, memory, fd);     // when the world has saved itself, and is gone
//   LoadCheckpoint(fd, host, new_memory);        // in place of Configure
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace world {

// Appends an archive of the world's directory to the checkpoint that the world has written.
[[nodiscard]] ErrorOr<void> FinishCheckpoint(const std::string& directory, WorldMemory& memory,
                                             int checkpoint);
// Fills a new world's memory and the host's directory, both empty so far, from the checkpoint.
[[nodiscard]] ErrorOr<void> LoadCheckpoint(int checkpoint, const HostFacts& host,
                                           WorldMemory& memory);

}  // namespace world
}  // namespace cmapsim
