#include "sim/world/kernel/descriptors/locks.h"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>

#include "sim/core/fnv.h"
#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/files/copies.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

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

// Emulates F_SETLKW or F_OFD_SETLKW by repeating `command`, its non-blocking form.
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

// flock(2) on a file of the machine would exclude other runs, other nodes and the user's own
// programs. In its place stands a lock for reading on a byte far behind the file's end, which also
// lasts as long as the open file. Each layer has two bytes: one for shared locks, and one for
// exclusive ones.
class MachinesLock {
 public:
  MachinesLock(long fd, const FileEntry& entry) : fd_(fd) {
    const Text<64> root = RootOf(*entry.mount, Me().node);
    first_ = static_cast<off_t>(uint64_t{1} << 62 | (Fnv(root.view(), 1) << 4) >> 3);
  }

  [[nodiscard]] bool Excludes(int operation) const {
    return IsHeld(LOCK_EX) || (operation == LOCK_EX && IsHeld(LOCK_SH));
  }
  long Unlock() const {
    Set(F_UNLCK, LOCK_SH);
    return Set(F_UNLCK, LOCK_EX);
  }
  [[nodiscard]] long Lock(int operation) const { return Set(F_RDLCK, operation); }

 private:
  [[nodiscard]] struct flock Range(short type, int operation) const {
    return {type, SEEK_SET, first_ + (operation == LOCK_EX ? 1 : 0), 1, 0};
  }
  long Set(short type, int operation) const {
    const struct flock range = Range(type, operation);
    return Syscall(SYS_fcntl, fd_, F_OFD_SETLK, &range);
  }
  // Ignores a lock that begins before these bytes: that is an fcntl(2) lock, not an emulated flock.
  [[nodiscard]] bool IsHeld(int operation) const {
    struct flock range = Range(F_WRLCK, operation);
    return Syscall(SYS_fcntl, fd_, F_OFD_GETLK, &range) == 0 && range.l_type != F_UNLCK &&
           range.l_start >= first_;
  }

  long fd_;
  off_t first_;
};

// A non-blocking flock(2), for which a file of the machine and its copy in a layer share one lock.
long TryFlock(int fd, int operation) {
  FileEntry entry;
  ResolveOpened(fd, entry);
  const bool locks = operation == LOCK_SH || operation == LOCK_EX;
  if (!entry.is_layered() || IsOutside(fd) || (!locks && operation != LOCK_UN) ||
      (entry.place == FileEntry::kMachine &&
       (Syscall(SYS_fcntl, fd, F_GETFL) & O_ACCMODE) != O_RDONLY))
    return Syscall(SYS_flock, fd, operation | LOCK_NB);
  const bool is_copy = entry.place == FileEntry::kWorld;
  const MachinesLock own(fd, entry);
  // As in Linux, converting a lock releases the old one first.
  const long unlocked = is_copy ? Syscall(SYS_flock, fd, LOCK_UN) : own.Unlock();
  if (!locks || unlocked != 0) return unlocked;
  if (const long other = OpenOtherSide(fd, entry); other >= 0) {
    const bool is_taken = is_copy ? MachinesLock(other, entry).Excludes(operation)
                                  : Syscall(SYS_flock, other, operation | LOCK_NB) == -EAGAIN;
    Syscall(SYS_close, other);
    if (is_taken) return -EAGAIN;
  }
  if (is_copy) return Syscall(SYS_flock, fd, operation | LOCK_NB);
  return own.Excludes(operation) ? -EAGAIN : own.Lock(operation);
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
    const long result = TryFlock(call.Int(0), call.Int(1) & ~LOCK_NB);
    if (result != -EAGAIN || (call.Int(1) & LOCK_NB) != 0) {
      Wake(kData);
      return result;
    }
    if (WaitInterrupted(call, kData, kNever, true)) return -EINTR;
  }
}

}  // namespace kernel
}  // namespace cmapsim
