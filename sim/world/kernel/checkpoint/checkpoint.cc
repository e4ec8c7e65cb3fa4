#include "sim/world/kernel/checkpoint/checkpoint.h"

#include <linux/futex.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>

#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/checkpoint/descriptors.h"
#include "sim/world/kernel/checkpoint/files.h"
#include "sim/world/kernel/checkpoint/image.h"
#include "sim/world/kernel/checkpoint/memory.h"
#include "sim/world/kernel/checkpoint/processes.h"
#include "sim/world/kernel/checkpoint/sockets.h"
#include "sim/world/kernel/checkpoint/threads.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/files/copies.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Sent in this order: kSaveThread to each thread, the others to the first thread of each process.
enum Request : uint32_t {
  kSaveThread = kFirstCheckpointRequest,
  kSaveDescriptors,
  kIntroduceSockets,
  kPairSockets,
  kSaveMemory,
};

void CarryOut(uint32_t request) {
  SavedProcess& process = *SavedProcessOf(Me().pid);
  if (request == kSaveDescriptors) {
    // A process that has changed its user must be dumpable to read its own files in /proc.
    Syscall(SYS_prctl, PR_SET_DUMPABLE, 1);
    SaveProcessFacts(process);
    SaveDescriptors(process);
  }
  if (request == kIntroduceSockets) SendIdentityToPeers(process);
  if (request == kPairSockets) PairSockets(process);
  if (request == kSaveMemory) SaveMemory(process);
}

[[noreturn]] void ServeRequests() {
  std::atomic<uint32_t>& go = Me().go;
  for (;;) {
    go = 0;
    Syscall(SYS_futex, &go, FUTEX_WAKE, 1);
    while (go == 0) Syscall(SYS_futex, &go, FUTEX_WAIT, 0, nullptr);
    CarryOut(go);
  }
}

// Returns when the thread has carried the request out.
void RunRequestIn(Thread& thread, uint32_t request) {
  if (&thread == &Me()) return CarryOut(request);
  if (!SendRequestAndWait(thread, request)) Refuse("a process exited");
}

// Only the listed calls can resume in a restored world: others keep Linux's old names or numbers.
bool CanResumeAfterRestore(const Thread& thread) {
  constexpr auto kCalls = std::to_array<long>(
      {SYS_read,     SYS_readv,      SYS_recvfrom,      SYS_recvmsg,         SYS_recvmmsg,
       SYS_accept,   SYS_accept4,    SYS_poll,          SYS_ppoll,           SYS_select,
       SYS_pselect6, SYS_epoll_wait, SYS_epoll_pwait,   SYS_epoll_pwait2,    SYS_futex,
       SYS_wait4,    SYS_waitid,     SYS_rt_sigsuspend, SYS_rt_sigtimedwait, SYS_pause});
  if (thread.stopped || thread.gets_io_signals || thread.borrows) return false;
  return thread.state != State::kWaits || (thread.awaits & ~(kSignal | kBusy)) == 0 ||
         (thread.awaits & kBusy) != 0 || std::ranges::count(kCalls, thread.call) != 0;
}

void ListProcesses() {
  if (!TheCheckpoint().lasting_obstacle.empty()) Refuse(TheCheckpoint().lasting_obstacle.view());
  for (int i = 0; i < TheScheduler().top; ++i) {
    const Thread& thread = ThreadAt(i);
    if (thread.state == State::kFree) continue;
    if (!CanResumeAfterRestore(thread))
      Refuse("a thread is stopped, or is in a call that cannot be saved");
    if (LivingThread(thread.pid)->tid != thread.pid)
      Refuse("the main thread of a process has exited");
    if (thread.tid != thread.pid) continue;
    SavedProcess& process = TheImage().processes.Add();
    process.thread = i;
    process.pid = thread.pid;
  }
}

[[noreturn]] void SaveWorld() {
  for (Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && &thread != &Me()) RunRequestIn(thread, kSaveThread);
  }
  for (uint32_t request = kSaveDescriptors; request <= kSaveMemory; ++request) {
    for (const SavedProcess& process : TheImage().processes.All()) {
      RunRequestIn(ThreadAt(process.thread), request);
    }
    CheckProcessTree();
  }
  TheCheckpoint().saved = true;
  EndWorld(WorldEnd::kCheckpoint, 0);
}

// Returns in a restored world, when this thread has its new numbers.
void SaveOwnThread(void (*save)()) {
  const auto index = static_cast<size_t>(Own().index);
  SaveThread(TheImage().threads[index], save);
  Thread& me = Me();
  me.pid = static_cast<int>(Syscall(SYS_getpid));
  me.tid = static_cast<int>(Syscall(SYS_gettid));
  if (me.tid != me.pid) return;
  InvalidateAllDescriptors();
  ListenAgain(*SavedProcessOf(TheImage().threads[index].pid));
}

void AwaitRestoredThreads() {
  const auto others =
      static_cast<uint32_t>(std::ranges::count_if(
          UsedThreads(), [](const Thread& thread) { return thread.state != State::kFree; })) -
      1;
  std::atomic<uint32_t>& restored = TheCheckpoint().restored_threads;
  const timespec patience = ToTimespec(60 * kSecond);
  for (uint32_t count = 0; (count = restored) != others;) {
    if (Syscall(SYS_futex, &restored, FUTEX_WAIT, count, &patience) == -ETIMEDOUT) {
      Refuse("a process exited");
    }
  }
  restored = 0;
}

}  // namespace

void TakeCheckpoint() {
  if (Own().index != 0) Refuse("only the first thread in a world can take a checkpoint");
  MakeImage();
  ListProcesses();
  SaveGivenFiles();
  SaveOwnThread(&SaveWorld);
  AwaitRestoredThreads();
  RenumberProcesses();
  ResetWakeups();
  IndexCopiesAgain();
  UnmapImage();
  TheCheckpoint().restores = false;
}

void JoinCheckpoint() {
  MapImage();
  SaveOwnThread(&ServeRequests);
  if (Me().tid == Me().pid) UnmapImage();
  ++TheCheckpoint().restored_threads;
  Syscall(SYS_futex, &TheCheckpoint().restored_threads, FUTEX_WAKE, 1);
}

void RestoreCheckpoint() {
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &kAllSignals, nullptr, kMaskSize);
  // Set the ids first: the world's owner and this process's threads watch the running thread.
  ThreadAt(0).pid = ThreadAt(0).tid = static_cast<int>(Syscall(SYS_getpid));
  // Raise the limit, because this process briefly holds the descriptors of all processes.
  rlimit descriptors = {};
  Syscall(SYS_getrlimit, RLIMIT_NOFILE, &descriptors);
  descriptors.rlim_cur = descriptors.rlim_max;
  Syscall(SYS_setrlimit, RLIMIT_NOFILE, &descriptors);
  // Children inherit the rdtsc trap, and also the interception of calls if seccomp does it.
  Syscall(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
  TheProcesses().filtered = false;
  Must(CatchCalls(), "intercepting system calls");
  MapImageToRestore();
  RestoreFiles();
  RestoreOpenFiles();
  RestoreProcesses();
}

}  // namespace kernel
}  // namespace cmapsim
