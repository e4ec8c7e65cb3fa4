#include "sim/world/snapshot/snapshot.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/world/clock.h"
#include "sim/world/kernel.h"
#include "sim/world/signals.h"
#include "sim/world/snapshot/descriptors.h"
#include "sim/world/snapshot/pages.h"
#include "sim/world/turn.h"

namespace cmapsim {
inline namespace world {
namespace {

// All that a process keeps. It does not go back itself.
struct Kept {
  int twin;  // a fork that sleeps for ever: it has the memory and the files of the snapshot
  long umask;
  bool has_moved;  // to another working folder
  bool has_limits;
  SignalMask changed;  // actions
  SignalMask resets;   // handlers that run once
  std::array<KernelAction, kMostSignals + 1> actions;
  std::array<rlimit, RLIM_NLIMITS> limits;
  KeptDescriptors descriptors;
  KeptPages pages;
};

int kept_pid = 0;  // a child has this memory, too
bool forks_in_part = false;

Kept& OwnKept() { return *reinterpret_cast<Kept*>(kKeptAddress); }
SnapshotState& Snapshot() { return TheWorld().snapshot; }
bool IsKept() { return kept_pid != 0 && kept_pid == Me().pid; }

bool IsAlive(const Thread& thread) { return thread.state != State::kFree || thread.rests; }
bool HasKeptThread(int pid) {
  return std::ranges::any_of(UsedThreads(),
                             [&](const Thread& each) { return each.kept && each.pid == pid; });
}

void Tell(SnapshotNews news) {
  Snapshot().news = news;
  Kernel(SYS_futex, &Snapshot().news, FUTEX_WAKE, 1);
}

SignalMask PendingSignals() {
  SignalMask pending = 0;
  Kernel(SYS_rt_sigpending, &pending, kMaskSize);
  return pending;
}

Obstacle KeepProcess() {
  if (forks_in_part) return Obstacle::kMemory;
  if (Kernel(SYS_mmap, kKeptAddress, sizeof(Kept), PROT_READ | PROT_WRITE,
             MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED, -1, 0) < 0) {
    return Obstacle::kMemory;
  }
  Kept& kept = OwnKept();
  kept_pid = Me().pid;
  Kernel(SYS_umask, kept.umask = Kernel(SYS_umask, 0));
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    KernelAction& action = kept.actions[static_cast<size_t>(signal)];
    Kernel(SYS_rt_sigaction, signal, nullptr, &action, kMaskSize);
    if ((action.flags & SA_RESETHAND) != 0) kept.resets |= MaskOf(signal);
  }
  for (size_t i = 0; i < kept.limits.size(); ++i) Kernel(SYS_getrlimit, i, &kept.limits[i]);
  Obstacle obstacle = kept.descriptors.Keep();
  if (obstacle == Obstacle::kNone) obstacle = kept.pages.Keep();
  if (obstacle != Obstacle::kNone) return obstacle;
  // It sends no signal at its end, so wait(2) does not know of it.
  const long twin = Kernel(SYS_clone, 0, 0, 0, 0, 0);
  if (twin == 0) {
    kept.descriptors.HoldOnlyNames();
    std::atomic_ref(kept.twin) = static_cast<int>(Kernel(SYS_getpid));
    for (;;) Kernel(SYS_pause);
  }
  while (twin > 0 && std::atomic_ref(kept.twin) == 0) Kernel(SYS_sched_yield);
  return twin > 0 && KeptPages::CanRead(kept.twin) ? obstacle : Obstacle::kRefused;
}

bool PutProcessBack() {
  Kept& kept = OwnKept();
  while (Kernel(SYS_wait4, -1, nullptr, WNOHANG, nullptr) > 0) {
  }
  const SignalMask changed = std::exchange(kept.changed, 0) | kept.resets;
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    if ((changed & MaskOf(signal)) == 0) continue;
    Kernel(SYS_rt_sigaction, signal, &kept.actions[static_cast<size_t>(signal)], nullptr,
           kMaskSize);
  }
  Kernel(SYS_umask, kept.umask);
  if (std::exchange(kept.has_moved, false) &&
      Kernel(SYS_chdir, FileOfProcess(kept.twin, "cwd").c_str()) != 0) {
    return false;
  }
  for (size_t i = 0; i < kept.limits.size() && kept.has_limits; ++i) {
    if (Kernel(SYS_setrlimit, i, &kept.limits[i]) != 0) return false;
  }
  kept.has_limits = false;
  return kept.descriptors.PutBack(kept.twin) && kept.pages.PutBack(kept.twin);
}

// Returns when the thread has obeyed, or has been killed from outside.
void GiveOrder(Thread& thread, Order order) {
  if (&thread == &Me()) return Obey(order);
  constexpr int kYieldsOfALook = 1024;
  for (int i = 1; !std::atomic_ref(thread.sleeps); ++i) {
    if (i % kYieldsOfALook == 0 && IsOver(thread.pid, thread.tid)) break;
    Kernel(SYS_sched_yield);
  }
  thread.go = order;
  Kernel(SYS_futex, &thread.go, FUTEX_WAKE, 1);
  const timespec patience = TimeOf(100 * kMillisecond);
  while (thread.go != 0) {
    if (Kernel(SYS_futex, &thread.go, FUTEX_WAIT, order, &patience) == -ETIMEDOUT &&
        IsOver(thread.pid, thread.tid)) {
      Snapshot().lost = true;
      return;
    }
  }
  while (order == kEndThread && Kernel(SYS_tgkill, thread.pid, thread.tid, 0) == 0) {
    Kernel(SYS_sched_yield);
  }
}

Obstacle ObstacleOfWorld() {
  const World& world = TheWorld();
  if (Snapshot().place == SnapshotPlace::kMain && world.gate != Gate::kShut) {
    return Obstacle::kBegun;
  }
  if (world.of_program.written_files > 0 || world.of_program.has_saved) return Obstacle::kFiles;
  siginfo_t child = {};
  const auto is_another = [](const Thread& thread) {
    return thread.state != State::kFree &&
           (thread.stopped || (thread.of_program && thread.process != TheWorld().program));
  };
  const bool has_children =
      Me().of_program && Kernel(SYS_waitid, P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT, 0) == 0;
  return has_children || std::ranges::any_of(UsedThreads(), is_another) ? Obstacle::kChildren
                                                                        : Obstacle::kNone;
}

// Without a snapshot the run goes on at once.
void TakeSnapshot() {
  SnapshotState& snapshot = Snapshot();
  snapshot.obstacle = ObstacleOfWorld();
  // A process forks when all its threads sleep, so its first one comes last.
  for (const bool first : {false, true}) {
    for (Thread& thread : UsedThreads()) {
      if (thread.state == State::kFree || (thread.tid == thread.pid) != first) continue;
      if (snapshot.obstacle == Obstacle::kNone) GiveOrder(thread, kKeep);
      thread.kept = true;
    }
  }
  if (snapshot.obstacle == Obstacle::kNone) return Tell(SnapshotNews::kTaken);
  snapshot.lost = true;
  Me().go = kHasTurn;
}

void GoBack() {
  const auto threads = UsedThreads();
  const auto is_new_process = [](const Thread& thread) {
    return IsAlive(thread) && !HasKeptThread(thread.pid);
  };
  for (const Thread& thread : threads) {
    if (is_new_process(thread)) Kernel(SYS_kill, thread.pid, SIGKILL);
    if (thread.kept && thread.stop_signal != 0) Kernel(SYS_kill, thread.pid, SIGCONT);
  }
  for (Thread& thread : threads) {
    if (is_new_process(thread)) {
      AwaitEndOf(thread.pid);
    } else if (IsAlive(thread) && !thread.kept) {
      GiveOrder(thread, kEndThread);
    }
  }
  // Children come before their parents, to which they send signals.
  for (const bool first : {false, true}) {
    for (size_t i = threads.size(); i-- > 0;) {
      Thread& thread = threads[i];
      if (thread.kept && (thread.tid == thread.pid) == first) GiveOrder(thread, kGoBack);
    }
  }
  Tell(Snapshot().lost ? SnapshotNews::kLost : SnapshotNews::kBack);
  if (Snapshot().lost) Kernel(SYS_exit_group, 0);
}

bool OnlyAsks(int option) {
  constexpr int kNamesMemory = 0x53564d41;  // PR_SET_VMA
  return option == PR_GET_NAME || option == PR_GET_DUMPABLE || option == PR_CAPBSET_READ ||
         option == PR_GET_SECUREBITS || option == kNamesMemory;
}

}  // namespace

void ReachPlace(SnapshotPlace place) {
  if (Snapshot().place != place || Snapshot().obstacle != Obstacle::kNeverThere) return;
  AwaitTurn(&TakeSnapshot);
}

void Obey(uint32_t order) {
  Thread& me = Me();
  if (order == kKeep) {
    if (PendingSignals() != 0) {
      Snapshot().obstacle = Obstacle::kUnread;
    } else if (me.tid == me.pid) {
      Snapshot().obstacle = KeepProcess();
    }
  }
  if (order == kGoBack) {
    const timespec at_once = {};
    for (SignalMask pending = 0; (pending = PendingSignals()) != 0;) {
      Kernel(SYS_rt_sigtimedwait, &pending, nullptr, &at_once, kMaskSize);
    }
    if (me.tid == me.pid && !PutProcessBack()) Snapshot().lost = true;
  }
  if (me.go.exchange(0) != 0) Kernel(SYS_futex, &me.go, FUTEX_WAKE, 1);
  if (order == kEndThread) Kernel(SYS_exit, 0);
}

void NoteCall(long number, const std::array<uint64_t, 6>& arguments, long result) {
  if (result < 0) return;
  const auto first = static_cast<int>(arguments[0]);
  if (number == SYS_madvise && (arguments[2] == MADV_DONTFORK || arguments[2] == MADV_WIPEONFORK)) {
    forks_in_part = true;
  }
  if (!IsKept()) return;
  Kept& kept = OwnKept();
  switch (number) {
    case SYS_rt_sigaction:
      if (arguments[1] != 0) NoteAction(first);
      return;
    case SYS_chdir:
    case SYS_fchdir:
      kept.has_moved = true;
      return;
    case SYS_setrlimit:
    case SYS_prlimit64:
      kept.has_limits = kept.has_limits || number == SYS_setrlimit || arguments[2] != 0;
      return;
    case SYS_setpgid:
      if (first == 0 || first == Me().process) NoteLoss();
      return;
    case SYS_prctl:
      if (!OnlyAsks(first)) NoteLoss();
      return;
    case SYS_setsid:
    case SYS_setuid:
    case SYS_setgid:
    case SYS_setreuid:
    case SYS_setregid:
    case SYS_setresuid:
    case SYS_setresgid:
    case SYS_setfsuid:
    case SYS_setfsgid:
    case SYS_setgroups:
    case SYS_capset:
    case SYS_personality:
    case SYS_arch_prctl:
      return NoteLoss();
    default:
      if (!kept.descriptors.CanUndo(number, arguments) ||
          !kept.pages.CanUndo(number, arguments, result)) {
        NoteLoss();
      }
  }
}

void NoteAction(int signal) {
  if (IsKept()) OwnKept().changed |= MaskOf(signal);
}

void NoteLoss() {
  if (IsKept()) Snapshot().lost = true;
}

bool Rests(int status) {
  Thread& me = Me();
  if (!IsKept() || Snapshot().obstacle != Obstacle::kNone) {
    if (me.process == kFirstNumber) Tell(SnapshotNews::kLost);
    return false;
  }
  const auto is_gone = [](const Thread& thread) { return thread.kept && !IsAlive(thread); };
  if (std::ranges::any_of(UsedThreads(), is_gone)) Snapshot().lost = true;
  if (me.process == kFirstNumber) {
    if (!Snapshot().lost && status == 0) AwaitTurn(&GoBack);
    Tell(SnapshotNews::kLost);
    return false;
  }
  // Beside corosync a run goes on with the orphans, which look for their parent.
  const auto stays = [&](const Thread& thread) {
    return thread.state != State::kFree && thread.of_program && thread.pid != me.pid;
  };
  if (me.of_program && HasCorosync() && std::ranges::any_of(UsedThreads(), stays)) {
    return false;
  }
  if (Snapshot().lost || Kernel(SYS_getppid) != UsedThreads().front().pid) return false;
  OwnKept().descriptors.CloseNew();
  for (Thread& thread : UsedThreads()) thread.rests |= IsAlive(thread) && thread.pid == me.pid;
  me.is_awaited = true;
  me.status = status;
  return true;
}

int WaitForResting(int number, int* status) {
  if (Me().process != kFirstNumber) return 0;
  for (Thread& thread : UsedThreads()) {
    if (!thread.is_awaited || (number != -1 && number != thread.process)) continue;
    thread.is_awaited = false;
    if (status != nullptr) *status = thread.status;
    return thread.process;
  }
  return 0;
}

}  // namespace world
}  // namespace cmapsim
