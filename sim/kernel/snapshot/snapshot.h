// A snapshot of a world: many runs begin where one has stopped.
//
//   ReachSnapshotPoint(SnapshotPoint::kMain);    // returns once for each run
//
// The processes that a world has at the snapshot are saved. After a run they go back in place:
// their memory (pages.h), their descriptors (descriptors.h), and what else Linux knows of them.
// Newer processes and threads end. The outside restores the shared memory and the files.
//
// A thread that sleeps has its registers on its stack (scheduler.h), so it goes back with its
// memory. A saved thread does not really end, and neither does a saved process that the first
// process waits for: they are parked. A run that does what cannot be undone loses the snapshot, but
// its result is still right.
#pragma once

#include <array>
#include <cstdint>

#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Values of Thread::go, beside kHasTurn. The thread sets 0 when it has handled it.
enum SnapshotRequest : uint32_t { kSave = 2, kGoBack, kEndThread };

// Takes the snapshot if the command wants it here.
void ReachSnapshotPoint(SnapshotPoint place);
// Handles a request, while this thread sleeps.
void HandleRequest(uint32_t request);

// After each system call.
void NoteCall(long number, const std::array<uint64_t, 6>& arguments, long result);
// The kernel has changed the action of this signal.
void NoteAction(int signal);
// This process does what cannot be undone.
void NoteLoss();

// This process ends with this status, as from wait. Returns true if it is parked instead. Does not
// return if that ends a run, and the world can go back.
[[nodiscard]] bool Park(int status);
// This thread ends. Returns true if it is parked instead, because the snapshot has it.
[[nodiscard]] bool ParkThread();
// As wait4(2), for a parked child. 0: there is none.
[[nodiscard]] int WaitForParked(int number, int* status);

}  // namespace kernel
}  // namespace cmapsim
