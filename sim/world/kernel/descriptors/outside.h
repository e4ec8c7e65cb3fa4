// Waits that a process outside the world may end: on a pipe, socket or terminal that the world has
// inherited, or on a named pipe of the machine that no program of the world has made.
//
//   DescriptorWait wait(fd, POLLIN);
//   while (!IsReady(fd, POLLIN)) if (wait.IsInterrupted(call, deadline)) return -EINTR;
//
// Such a wait is never a deadlock: if nothing else can happen, it goes on in real time. If the
// world has never had the other end, virtual time also stands still for it, or a parent's timeout
// would expire at once. That has a limit, because a thread may watch a pipe that nobody writes to.
//
// A read or write of a standard stream simply blocks in Linux (IsOutside in calls/descriptors.h).
#pragma once

#include <poll.h>
#include <sys/stat.h>

#include <cstdint>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {

// Records the pipes, sockets and terminals that the first process has inherited, at its start.
void NoteInheritedChannels();
// After mknod(2): if the entry is a named pipe, records that it is the world's own.
void NoteMadePipe(const FileEntry& entry);
// Before a program opens a named pipe: if the outside shares it, records which end the world has.
void NoteOpeningOfPipe(const FileEntry& entry, const struct stat& status, int flags);

// Whether the outside may make the descriptor ready. An epoll instance counts by what it watches.
[[nodiscard]] bool LeadsOutside(int fd);

// Waits for a descriptor on behalf of one blocking call; in real time if it leads outside.
class DescriptorWait {
 public:
  DescriptorWait(int fd, short events) : polled_{fd, events, 0} {}
  // For an opening, whose end poll(2) does not report.
  DescriptorWait() = default;

  // As WaitInterrupted, for a call that restarts.
  [[nodiscard]] bool IsInterrupted(const Call& call, Nanos deadline);
  // The same until somebody opens the other end of this named pipe.
  [[nodiscard]] bool IsOpeningInterrupted(const Call& call, const struct stat& pipe);

 private:
  static constexpr int kMostHeldMs = 10'000;

  [[nodiscard]] bool Await(const Call& call, uint32_t awaits, Nanos deadline,
                           SharedChannel* channel);

  pollfd polled_ = {-1, 0, 0};
};

}  // namespace kernel
}  // namespace cmapsim
