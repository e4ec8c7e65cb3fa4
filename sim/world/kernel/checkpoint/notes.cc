#include "sim/world/kernel/checkpoint/notes.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/checkpoint/image.h"
#include "sim/world/kernel/checkpoint/sockets.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

void NoteInheritedDescriptors() {
  CheckpointState& state = TheCheckpoint();
  if (state.wanted == 0) return;
  ForEachEntry("/proc/self/fd", [&state](const dirent64& entry) {
    const int fd = NumberIn(entry.d_name);
    if (fd <= STDERR_FILENO || IsOwnDescriptor(fd) || Syscall(SYS_fcntl, fd, F_GETFD) != 0) return;
    const struct stat status = StatusOfDescriptor(fd);
    // Files without a type, such as epoll instances, share one inode and cannot be told apart.
    if ((status.st_mode & S_IFMT) == 0 || state.inherited_count == state.inherited.size()) {
      return NoteLastingObstacle("cmapsim inherited too many descriptors, or unsupported ones");
    }
    state.inherited[state.inherited_count++] = {fd, IdentityOf(status)};
  });
}

void NoteForCheckpoint(const Call& call) {
  if (TheCheckpoint().wanted == 0) return;
  if (call.number == SYS_listen) NoteBacklog(FactsOf(call.Int(0)).inode, call.Int(1));
  if (call.number == SYS_setsockopt && !IsSavedOption(call.Int(1), call.Int(2))) {
    NoteLastingObstacle("a Unix socket has an unsupported option");
  }
  if (call.number == SYS_madvise &&
      (call.Int(2) == MADV_DONTFORK || call.Int(2) == MADV_WIPEONFORK)) {
    NoteLastingObstacle("a process has memory that is not inherited across fork");
  }
}

void NoteLastingObstacle(std::string_view obstacle) {
  if (TheCheckpoint().wanted != 0) TheCheckpoint().lasting_obstacle = obstacle;
}

void NoteBacklog(uint64_t socket, int backlog) {
  CheckpointState& state = TheCheckpoint();
  state.listeners[state.listener_count++ % state.listeners.size()] = {socket, backlog};
}

int BacklogOf(uint64_t socket) {
  const CheckpointState& state = TheCheckpoint();
  for (uint32_t i = state.listener_count;
       i-- > 0 && i + state.listeners.size() >= state.listener_count;) {
    const Listener& listener = state.listeners[i % state.listeners.size()];
    if (listener.file == socket) return listener.backlog;
  }
  Refuse("the backlog of a listening socket is unknown");
}

}  // namespace kernel
}  // namespace cmapsim
