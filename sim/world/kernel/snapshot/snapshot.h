// A snapshot of a world: many runs begin where one has stopped.
//
//   ReachSnapshotPoint(SnapshotPoint::kMain);    // returns once for each run
//
// The processes that a world has at the snapshot are saved. After a run they go back in place:
// their memory (pages.h), their descriptors (descriptors.h), and what else Linux knows of them.
// Newer processes and threads end. The outside restores the shared memory and the files.
//
// The stages, of which the outside learns by SnapshotState::news:
// 1. A thread reaches the wanted point. It sends kSave to all threads, and the first thread of each
//    process forks a copy that keeps the memory. Then it tells kTaken, and sleeps. If there is an
//    SnapshotObstacle, it goes on without a snapshot.
// 2. The outside writes a plan and gives the turn back. During the run, NoteCall records what has
//    to be undone, and sets `lost` for what cannot be.
// 3. The first process of the world ends. It ends all newer threads and passes kGoBack through the
//    saved ones, children before parents. Then it tells kBack, and stage 2 follows; or kLost, and
//    the world ends.
//
// A thread that sleeps has its registers on its stack (scheduler.h), so it goes back with its
// memory. A saved thread does not really end, and neither does a saved process that the first
// process waits for: they are parked. A run that does what cannot be undone loses the snapshot, but
// its result is still right.
#pragma once

#include <array>
#include <cstdint>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// What a sleeping thread is asked to do. These are values of Thread::go, beside kHasTurn. The
// thread sets 0 when it has handled the request.
enum SnapshotRequest : uint32_t { kSave = 2, kGoBack, kEndThread };

// Takes the snapshot if the command wants it here.
void ReachSnapshotPoint(SnapshotPoint place);
// Carries out a SnapshotRequest that this sleeping thread has got.
void HandleRequest(uint32_t request);

// Whether the effects of a system call can be undone, and who decides that by its arguments.
enum class Undo : uint8_t {
  // It changes at most what every snapshot restores or checks, or its function calls
  // MarkSnapshotLost.
  kAlways,
  kProcess,      // NoteCall decides: it changes an attribute of the process
  kDescriptors,  // SavedDescriptors::CanUndo decides
  kPages,        // SavedPages::CanUndo decides
  kNever,
};

// Call after each system call: records what must be undone after the run.
void NoteCall(long number, Undo undo, const std::array<uint64_t, 6>& arguments, long result);
// Records that the action of this signal has changed, so that it is restored after the run.
void NoteAction(int signal);
// Gives the snapshot up if this process is a saved one, because it does what cannot be undone.
void MarkSnapshotLost();

// Called when this process exits with `status`, as from wait. Returns true if it is parked instead.
// Does not return if the exit ends a run, and the world can go back to the snapshot.
[[nodiscard]] bool Park(int status);
// Called when this thread exits. Returns true if it is parked instead, because the snapshot has it.
[[nodiscard]] bool ParkThread();
// As wait4(2), for a parked child. 0: there is none.
[[nodiscard]] int WaitForParked(int number, int* status);

}  // namespace kernel
}  // namespace cmapsim
