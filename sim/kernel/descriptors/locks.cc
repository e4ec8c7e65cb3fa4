#include "sim/kernel/descriptors/locks.h"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/proc/process_table.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Whether this process would wait for itself, through those that wait for locks.
bool WouldDeadlock(int holder) {
  for (int steps = 0; holder > 0 && steps < TheScheduler().top; ++steps) {
    if (holder == Me().pid) return true;
    const auto waiter = std::ranges::find_if(UsedThreads(), [holder](const Thread& thread) {
      return thread.state == State::kWaits && thread.pid == holder && thread.lock_holder != 0;
    });
    holder = waiter == UsedThreads().end() ? 0 : waiter->lock_holder;
  }
  return false;
}

// `command`: the one that does not wait.
long AwaitLock(const Call& call, int command) {
  for (;;) {
    const long result = Syscall(SYS_fcntl, call.Int(0), command, call.arguments[2]);
    if (result != -EAGAIN && result != -EACCES) return result;
    struct flock held = *call.Pointer<struct flock>(2);
    if (command == F_SETLK && Syscall(SYS_fcntl, call.Int(0), F_GETLK, &held) == 0) {
      if (WouldDeadlock(held.l_pid)) return -EDEADLK;
      Me().lock_holder = held.l_pid;
    }
    const bool interrupted = WaitInterrupted(call, kData, kNever, true);
    Me().lock_holder = 0;
    if (interrupted) return -EINTR;
  }
}

}  // namespace

bool IsAboutLock(int command) {
  return command == F_GETLK || command == F_SETLK || command == F_SETLKW ||
         command == F_OFD_GETLK || command == F_OFD_SETLK || command == F_OFD_SETLKW;
}

long OnLock(const Call& call) {
  const int command = call.Int(1);
  const long result = command == F_SETLKW       ? AwaitLock(call, F_SETLK)
                      : command == F_OFD_SETLKW ? AwaitLock(call, F_OFD_SETLK)
                                                : call.Pass();
  if (result != 0) return result;
  auto& lock = *call.Pointer<struct flock>(2);
  if (command == F_GETLK || command == F_OFD_GETLK) {
    if (lock.l_type != F_UNLCK && lock.l_pid > 0) lock.l_pid = NumberOf(lock.l_pid);
  } else if (lock.l_type != F_WRLCK) {
    NoteUnlocked();
    Wake(kData);
  }
  return 0;
}

void NoteUnlocked() {
  for (Thread& thread : UsedThreads()) {
    if (thread.lock_holder == Me().pid) thread.lock_holder = 0;
  }
}

long Flock(Call& call) {
  for (;;) {
    const long result = Syscall(call.number, call.Int(0), call.Int(1) | LOCK_NB);
    if (result != -EAGAIN || (call.Int(1) & LOCK_NB) != 0) {
      Wake(kData);
      return result;
    }
    if (WaitInterrupted(call, kData, kNever, true)) return -EINTR;
  }
}

}  // namespace kernel
}  // namespace cmapsim
