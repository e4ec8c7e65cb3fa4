// Files that a waiting call keeps open after another thread has closed their descriptor.
//
//   HoldForWaitingCalls(fd, fd);  Syscall(SYS_close, fd);     // the closing thread
//   for (const HeldFile& file : HeldFiles()) ...              // the waiting thread, in poll(2)
//
// On Linux a waiting call has a reference to its files. So close(2) does not wake it, and the peer
// sees no end of file until the call returns. A world repeats a call instead of waiting in it, so
// it keeps a duplicate. A call with one descriptor gets that as its first argument.
//
// splice(2) and file locks hold nothing, and fail with EBADF. A forked child has the duplicates
// until it executes a program.
#pragma once

#include <cstdint>
#include <span>

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

struct HeldFile {
  int process;
  int thread;  // an index
  int closed;  // the number that the call was given
  int duplicate;
};

// Like Wait, but the call keeps its files.
void WaitWithFiles(const Call& call, uint32_t awaits, Nanos deadline);
// Call this before the descriptors from `first` to `last` are closed or replaced.
void HoldForWaitingCalls(uint32_t first, uint32_t last);
// The files that the calling thread holds. The span is valid until another thread runs.
[[nodiscard]] std::span<const HeldFile> HeldFiles();
// The lowest duplicate of this process from `first` on, or UINT32_MAX. Programs must not close it.
[[nodiscard]] uint32_t NextDuplicate(uint32_t first);
// Call this at the end of each call.
void ReleaseHeldFiles();

}  // namespace kernel
}  // namespace cmapsim
