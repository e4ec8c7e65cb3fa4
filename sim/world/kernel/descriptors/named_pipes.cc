#include "sim/world/kernel/descriptors/named_pipes.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/descriptors/outside.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The identity of the pipe behind the descriptor. 0: it is no pipe.
uint64_t PipeOf(int fd) {
  const struct stat status = StatusOfDescriptor(fd);
  return S_ISFIFO(status.st_mode) ? IdentityOf(status) : 0;
}

// Whether this is an anonymous pipe, opened by a name such as /dev/stdin or a shell's <(...).
bool HasNoName(int fd) {
  struct statfs system = {};
  return Syscall(SYS_fstatfs, fd, &system) == 0 && system.f_type == PIPEFS_MAGIC;
}

bool HasOtherEnd(int fd, bool writes) {
  // Without a reader, poll gives POLLERR. Without a writer, a read of an empty pipe gives 0.
  if (writes) return !IsReady(fd, 0);
  if (IsReady(fd, POLLIN)) return true;
  // Probe with tee(2), which consumes no data, because an outside writer may write at any moment.
  std::array<int, 2> copy = {};
  if (LeadsOutside(fd) && Syscall(SYS_pipe2, copy.data(), O_CLOEXEC) == 0) {
    const long result = Syscall(SYS_tee, fd, copy[1], 1, SPLICE_F_NONBLOCK);
    for (const int end : copy) Syscall(SYS_close, end);
    return result != 0;
  }
  char byte = 0;
  return Syscall(SYS_read, fd, &byte, 1) == -EAGAIN;
}

// Opens the write end before there is a reader, so that one that comes sees no end of file. Linux
// needs a temporary reader for that. Returns -ENXIO if this process may not read the pipe.
long OpenWithoutReader(Call& call, int flags_at) {
  const uint64_t flags = call.arguments[flags_at];
  call.arguments[flags_at] = O_RDONLY | O_NONBLOCK;
  const long reader = call.Pass();
  call.arguments[flags_at] = flags;
  if (reader < 0) return -ENXIO;
  const long writer = call.Pass();
  if (writer >= 0) Syscall(SYS_dup3, writer, reader, flags & O_CLOEXEC);
  Syscall(SYS_close, writer < 0 ? reader : writer);
  return writer < 0 ? writer : reader;
}

}  // namespace

long OpenPipe(Call& call, int flags_at, const struct stat& status) {
  const int flags = call.Int(flags_at);
  const bool writes = (flags & O_ACCMODE) == O_WRONLY;
  call.arguments[flags_at] |= O_NONBLOCK;
  long opened = 0;
  DescriptorWait wait;
  while ((opened = call.Pass()) == -ENXIO &&
         (opened = OpenWithoutReader(call, flags_at)) == -ENXIO) {
    if (wait.IsOpeningInterrupted(call, status)) return -EINTR;
  }
  if (opened < 0) return opened;
  const auto fd = static_cast<int>(opened);
  Wake(kSpace);
  Thread& me = Me();
  me.pipe = HasNoName(fd) ? 0 : PipeOf(fd);
  me.writes_pipe = writes;
  bool interrupted = false;
  while (!interrupted && me.pipe != 0 && !HasOtherEnd(fd, writes)) {
    interrupted = wait.IsOpeningInterrupted(call, status);
  }
  me.pipe = 0;
  Syscall(interrupted ? SYS_close : SYS_fcntl, fd, F_SETFL, flags);
  return interrupted ? -EINTR : fd;
}

// Ends the wait now, because the other end may be closed again before the waiter has the turn.
void NoteOpened(int fd) {
  const auto opens = [](const Thread& thread) {
    return thread.state == State::kWaits && thread.pipe != 0;
  };
  const uint64_t pipe = std::ranges::any_of(UsedThreads(), opens) ? PipeOf(fd) : 0;
  if (pipe == 0) return;
  const long flags = Syscall(SYS_fcntl, fd, F_GETFL);
  if ((flags & O_PATH) != 0) return;
  for (Thread& thread : UsedThreads()) {
    if (!opens(thread) || thread.pipe != pipe) continue;
    if ((flags & O_ACCMODE) == (thread.writes_pipe ? O_WRONLY : O_RDONLY)) continue;
    thread.pipe = 0;
    MarkForPoll(thread);
  }
}

}  // namespace kernel
}  // namespace cmapsim
