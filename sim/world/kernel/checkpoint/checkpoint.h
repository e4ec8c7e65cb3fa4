// A checkpoint: all processes of a world, saved in a file, from which new worlds go on.
//
//   TakeCheckpoint();         // returns in each world that is restored
//
// It works as CRIU does, but each process saves and restores itself, so it needs no privilege. A
// restored world has other real processes and descriptors, and may run beside others from the same
// checkpoint. So its runs may do anything, such as kill a daemon. A snapshot (snapshot/snapshot.h)
// cannot undo that, but goes back ten times as quickly.
//
// To save a world ends it. The checkpoint is then the file of the shared memory, with an image
// behind that (image.h). The outside adds the world's directory (sim/world/checkpoint.h).
//
// The world must be at rest: no descriptor has anything to read, and no signal is pending. That,
// and all else that the image has no place for, is an obstacle. It ends the world too, and the
// outside does without the checkpoint.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// Values of Thread::go from here on are requests for a checkpoint.
inline constexpr uint32_t kFirstCheckpointRequest = 16;

// Saves the world. Each restored world must be started with the same descriptors as this one.
void TakeCheckpoint();
// Saves this sleeping thread when another one takes a checkpoint. Returns in each restored world.
void JoinCheckpoint();
// Turns a new first process into the saved world, from the checkpoint in kCheckpointFd.
[[noreturn]] void RestoreCheckpoint();

}  // namespace kernel
}  // namespace cmapsim
