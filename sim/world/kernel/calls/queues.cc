// Queues of messages, and shared memory and semaphores of System V. They outlive their processes,
// and have names that all processes of a machine share. So a world has them only where it has a
// namespace for them.
#include <sys/ipc.h>
#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>

#include <algorithm>
#include <cerrno>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/checkpoint/notes.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

void RequireIpcNamespace() {
  if (TheConfig().has_namespaces) return;
  Text<256> message(Me().program.data());
  message << " uses System V IPC or a message queue, which requires Linux namespaces; run it on a "
             "machine that allows namespaces (docs/reference/world.md#namespaces)";
  GiveUp(message.view());
}

// Translates the pids of an object's creator and last users into the world's numbers.
long TranslateIpcPids(const Call& call, long result) {
  if (result < 0) return result;
  if (call.number == SYS_semctl && call.Int(2) == GETPID) return NumberOf(static_cast<int>(result));
  const int command = call.Int(1);
  if (call.number == SYS_shmctl && (command == IPC_STAT || command == SHM_STAT)) {
    auto& status = *call.Pointer<shmid_ds>(2);
    for (pid_t* const pid : {&status.shm_cpid, &status.shm_lpid}) *pid = NumberOf(*pid);
  }
  if (call.number == SYS_msgctl && (command == IPC_STAT || command == MSG_STAT)) {
    auto& status = *call.Pointer<msqid_ds>(2);
    for (pid_t* const pid : {&status.msg_lspid, &status.msg_lrpid}) *pid = NumberOf(*pid);
  }
  return result;
}

}  // namespace

long OnSharedObject(Call& call) {
  RequireIpcNamespace();
  NoteLastingObstacle("a program used System V IPC or a message queue");
  if (call.number == SYS_shmdt) MeasurePeaksIfGrown();
  const long result = TranslateIpcPids(call, call.Pass());
  Wake(kData | kSpace);
  return result;
}

long AttachMemory(Call& call) {
  shmid_ds status = {};
  if (call.arguments[1] == 0 && Syscall(SYS_shmctl, call.Int(0), IPC_STAT, &status) == 0) {
    call.arguments[1] = ReserveAddresses(status.shm_segsz);
    NoteGrowth(status.shm_segsz);
  }
  return OnSharedObject(call);
}

// mq_timedsend and mq_timedreceive
long UseQueue(Call& call) {
  const auto* const until = call.Pointer<timespec>(4);
  if (until != nullptr && !IsTime(*until)) return -EINVAL;
  const Nanos deadline = until == nullptr ? kNever : AtTime(CLOCK_REALTIME, *until);
  const timespec long_ago = {};
  call.arguments[4] = reinterpret_cast<uint64_t>(&long_ago);
  for (;;) {
    const long result = call.Pass();
    if (result >= 0) {
      ++TheScheduler().signals;  // mq_notify may have sent a signal
      Wake(kAnything);
    }
    if (result != -ETIMEDOUT || TheClock().now >= deadline) return result;
    if (WaitInterrupted(call, kData | kSpace, deadline, true)) return -EINTR;
  }
}

// msgsnd and msgrcv
long UseMessages(Call& call) {
  RequireIpcNamespace();
  const int flags_at = call.number == SYS_msgsnd ? 3 : 4;
  const bool waits = (call.Int(flags_at) & IPC_NOWAIT) == 0;
  call.arguments[flags_at] |= IPC_NOWAIT;
  for (;;) {
    const long result = call.Pass();
    if (result >= 0) Wake(kData | kSpace);
    if (!waits || (result != -EAGAIN && result != -ENOMSG)) return result;
    if (WaitInterrupted(call, kData | kSpace, kNever, false)) return -EINTR;
  }
}

// semop and semtimedop
long UseSemaphores(Call& call) {
  RequireIpcNamespace();
  const auto* const timeout = call.number == SYS_semop ? nullptr : call.Pointer<timespec>(3);
  if (timeout != nullptr && !IsTime(*timeout)) return -EINVAL;
  const Nanos deadline = After(timeout);
  const auto* const operations = call.Pointer<sembuf>(1);
  const timespec at_once = {};
  for (;;) {
    const long result =
        Syscall(SYS_semtimedop, call.Int(0), operations, call.arguments[2], &at_once);
    if (result == 0) Wake(kData | kSpace);
    if (result != -EAGAIN || TheClock().now >= deadline ||
        std::any_of(operations, operations + call.arguments[2],
                    [](const sembuf& one) { return (one.sem_flg & IPC_NOWAIT) != 0; })) {
      return result;
    }
    if (WaitInterrupted(call, kData | kSpace, deadline, false)) return -EINTR;
  }
}

}  // namespace kernel
}  // namespace cmapsim
