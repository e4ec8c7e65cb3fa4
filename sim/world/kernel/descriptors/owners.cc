#include "sim/world/kernel/descriptors/owners.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Linux sends SIGIO and SIGURG unseen by the scheduler, so their receivers must look for them.
void ExpectSignals(f_owner_ex owner) {
  TheScheduler().linux_sends_signals = true;
  for (Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree) continue;
    const long own = owner.type == F_OWNER_PGRP ? Syscall(SYS_getpgid, thread.pid) : thread.pid;
    thread.gets_io_signals |= own == owner.pid || thread.tid == owner.pid;
  }
}

long SetOwner(int fd, f_owner_ex owner) {
  if (owner.pid != 0 && (owner.pid = PidFor(owner.pid)) == 0) return -ESRCH;
  // cmapsim's own processes must get no signal, so leave the descriptor without an owner instead.
  const bool is_first = owner.pid == ThreadAt(0).pid;
  if (IsProtected(owner.pid) && (owner.type != F_OWNER_PGRP || is_first)) owner.pid = 0;
  const long result = Syscall(SYS_fcntl, fd, F_SETOWN_EX, &owner);
  if (result == 0 && owner.pid != 0) ExpectSignals(owner);
  return result;
}

// A negative `number` names a process group, as for F_SETOWN.
long SetOwnerOrGroup(int fd, int number) {
  if (number == INT32_MIN) return -EINVAL;
  return SetOwner(fd,
                  number < 0 ? f_owner_ex{F_OWNER_PGRP, -number} : f_owner_ex{F_OWNER_PID, number});
}

int OwnerOrGroup(int pid) { return pid < 0 ? -NumberOf(-pid) : pid == 0 ? 0 : NumberOf(pid); }

long OnFileOwner(const Call& call) {
  const int fd = call.Int(0);
  const int command = call.Int(1);
  auto* const given = call.Pointer<f_owner_ex>(2);
  if (command == F_SETOWN) return SetOwnerOrGroup(fd, call.Int(2));
  if (command == F_SETOWN_EX) return given == nullptr ? -EFAULT : SetOwner(fd, *given);
  if (command == F_GETOWN) {
    f_owner_ex owner = {};
    const long error = Syscall(SYS_fcntl, fd, F_GETOWN_EX, &owner);
    return error != 0 ? error : OwnerOrGroup(owner.type == F_OWNER_PGRP ? -owner.pid : owner.pid);
  }
  const long result = call.Pass();
  if (result == 0 && command == F_GETOWN_EX) given->pid = OwnerOrGroup(given->pid);
  if (result == 0 && command != F_GETOWN_EX) ExpectSignals({F_OWNER_PID, Me().pid});
  return result;
}

}  // namespace

bool IsAboutOwner(const Call& call) {
  const int command = call.Int(1);
  if (call.number == SYS_fcntl) {
    // F_SETLEASE and F_NOTIFY make the caller the owner.
    return command == F_SETOWN || command == F_GETOWN || command == F_SETOWN_EX ||
           command == F_GETOWN_EX || command == F_SETLEASE || command == F_NOTIFY;
  }
  return command == FIOSETOWN || command == FIOGETOWN || command == SIOCSPGRP ||
         command == SIOCGPGRP || command == TIOCSPGRP || command == TIOCGPGRP ||
         command == TIOCGSID;
}

long OnOwner(Call& call) {
  if (call.number == SYS_fcntl) return OnFileOwner(call);
  const int fd = call.Int(0);
  const int command = call.Int(1);
  int* const number = call.Pointer<int>(2);
  if (number == nullptr) return call.Pass();
  if (command == FIOSETOWN || command == SIOCSPGRP) {
    int before = 0;
    const long error = Syscall(SYS_ioctl, fd, FIOGETOWN, &before);  // fails unless `fd` is a socket
    return error != 0 ? error : SetOwnerOrGroup(fd, *number);
  }
  if (command == TIOCSPGRP) {
    const int group = *number > 0 ? PidFor(*number) : *number;
    return Syscall(SYS_ioctl, fd, command, &group);
  }
  const long result = call.Pass();
  if (result == 0) *number = OwnerOrGroup(*number);
  return result;
}

}  // namespace kernel
}  // namespace cmapsim
