#include "sim/kernel/checkpoint/notes.h"

#include <sys/mman.h>
#include <sys/socket.h>

#include "sim/kernel/checkpoint/image.h"
#include "sim/kernel/checkpoint/sockets.h"
#include "sim/kernel/descriptors/known.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

void NoteForCheckpoint(const Call& call) {
  if (TheCheckpoint().wanted == 0) return;
  if (call.number == SYS_listen) NoteBacklog(FactsOf(call.Int(0)).inode, call.Int(1));
  if (call.number == SYS_setsockopt && !IsSavedOption(call.Int(1), call.Int(2))) {
    NoteLastingObstacle("a Unix socket has an unusual option");
  }
  if (call.number == SYS_madvise &&
      (call.Int(2) == MADV_DONTFORK || call.Int(2) == MADV_WIPEONFORK)) {
    NoteLastingObstacle("a process has memory that a fork does not copy");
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
  Refuse("the length of a socket's queue is not known");
}

}  // namespace kernel
}  // namespace cmapsim
