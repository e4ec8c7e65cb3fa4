#include "sim/world/kernel/snapshot/snapshot.h"

#include <linux/futex.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/script_points.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/snapshot/descriptors.h"
#include "sim/world/kernel/snapshot/pages.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The state of a process at the snapshot. It lives at kSavedAddress, which is not restored.
struct Saved {
  int saved_copy;  // a fork that sleeps for ever: it has the memory and the files of the snapshot
  long umask;
  bool has_moved;  // the run has changed the working directory
  bool has_limits;
  SignalMask changed;  // signals whose actions the run has changed
  SignalMask resets;   // signals with SA_RESETHAND, whose actions Linux may have reset
  std::array<LinuxAction, kMostSignals + 1> actions;
  std::array<rlimit, RLIM_NLIMITS> limits;
  SavedDescriptors descriptors;
  SavedPages pages;
};

int saved_pid = 0;  // a pid and not a flag, because children inherit the variable
bool forks_in_part = false;

Saved& OwnSaved() { return *reinterpret_cast<Saved*>(kSavedAddress); }
bool IsSavedProcess() { return saved_pid != 0 && saved_pid == Me().pid; }

bool IsAlive(const Thread& thread) { return thread.state != State::kFree || thread.is_parked(); }
bool HasSavedThread(int pid) {
  return std::ranges::any_of(UsedThreads(),
                             [&](const Thread& each) { return each.saved && each.pid == pid; });
}

void ReportStage(SnapshotStage news) {
  TheSnapshot().news = news;
  Syscall(SYS_futex, &TheSnapshot().news, FUTEX_WAKE, 1);
}

SnapshotObstacle SaveProcess() {
  if (forks_in_part) return SnapshotObstacle::kMemory;
  if (Syscall(SYS_mmap, kSavedAddress, sizeof(Saved), PROT_READ | PROT_WRITE,
              MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED, -1, 0) < 0) {
    return SnapshotObstacle::kMemory;
  }
  Saved& saved = OwnSaved();
  saved_pid = Me().pid;
  Syscall(SYS_umask, saved.umask = Syscall(SYS_umask, 0));
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    LinuxAction& action = saved.actions[static_cast<size_t>(signal)];
    Syscall(SYS_rt_sigaction, signal, nullptr, &action, kMaskSize);
    if ((action.flags & SA_RESETHAND) != 0) saved.resets |= MaskOf(signal);
  }
  for (size_t i = 0; i < saved.limits.size(); ++i) Syscall(SYS_getrlimit, i, &saved.limits[i]);
  SnapshotObstacle obstacle = saved.descriptors.Save();
  if (obstacle == SnapshotObstacle::kNone) obstacle = saved.pages.Save();
  if (obstacle != SnapshotObstacle::kNone) return obstacle;
  // The forked copy has no exit signal, which hides it from the program's wait(2).
  const long saved_copy = Syscall(SYS_clone, 0, 0, 0, 0, 0);
  if (saved_copy == 0) {
    saved.descriptors.CloseAllButFilesAndPipePaths();
    std::atomic_ref(saved.saved_copy) = static_cast<int>(Syscall(SYS_getpid));
    for (;;) Syscall(SYS_pause);
  }
  while (saved_copy > 0 && std::atomic_ref(saved.saved_copy) == 0) Syscall(SYS_sched_yield);
  return saved_copy > 0 && SavedPages::CanRead(saved.saved_copy) ? obstacle
                                                                 : SnapshotObstacle::kRefused;
}

bool RestoreProcessFromSnapshot() {
  Saved& saved = OwnSaved();
  while (Syscall(SYS_wait4, -1, nullptr, WNOHANG, nullptr) > 0) {
  }
  const SignalMask changed = std::exchange(saved.changed, 0) | saved.resets;
  for (int signal = 1; signal <= kMostSignals; ++signal) {
    if ((changed & MaskOf(signal)) == 0) continue;
    Syscall(SYS_rt_sigaction, signal, &saved.actions[static_cast<size_t>(signal)], nullptr,
            kMaskSize);
  }
  Syscall(SYS_umask, saved.umask);
  if (std::exchange(saved.has_moved, false) &&
      Syscall(SYS_chdir, FileOfProcess(saved.saved_copy, "cwd").c_str()) != 0) {
    return false;
  }
  for (size_t i = 0; i < saved.limits.size() && saved.has_limits; ++i) {
    if (Syscall(SYS_setrlimit, i, &saved.limits[i]) != 0) return false;
  }
  saved.has_limits = false;
  return saved.descriptors.PutBack(saved.saved_copy) && saved.pages.PutBack(saved.saved_copy);
}

// Returns when the thread has handled the request, or has been killed from outside.
void SendRequest(Thread& thread, SnapshotRequest request) {
  if (&thread == &Me()) return HandleRequest(request);
  constexpr int kYieldsOfALook = 1024;
  for (int i = 1; !std::atomic_ref(thread.sleeps); ++i) {
    if (i % kYieldsOfALook == 0 && HasThreadEnded(thread.pid, thread.tid)) break;
    Syscall(SYS_sched_yield);
  }
  if (!SendRequestAndWait(thread, request)) {
    TheSnapshot().lost = true;
    return;
  }
  while (request == kEndThread && Syscall(SYS_tgkill, thread.pid, thread.tid, 0) == 0) {
    Syscall(SYS_sched_yield);
  }
}

SnapshotObstacle ObstacleOfWorld() {
  if (TheSnapshot().place == SnapshotPoint::kMain && TheScheduler().gate != Gate::kShut) {
    return SnapshotObstacle::kBegun;
  }
  if (TheSnapshot().function.data() == kBeforeChildAndService &&
      TheScheduler().gate != Gate::kDeferred) {
    return SnapshotObstacle::kBegun;
  }
  if (TheProgram().written_files > 0 || TheFiles().changed_layer) return SnapshotObstacle::kFiles;
  siginfo_t child = {};
  const auto is_another = [](const Thread& thread) {
    return thread.state != State::kFree &&
           (thread.stopped || (thread.of_program && thread.process != TheInit().program));
  };
  const bool has_children =
      Me().of_program && Syscall(SYS_waitid, P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT, 0) == 0;
  return has_children || std::ranges::any_of(UsedThreads(), is_another)
             ? SnapshotObstacle::kChildren
             : SnapshotObstacle::kNone;
}

// Saves all processes. After an obstacle, the run goes on at once without a snapshot.
void TakeSnapshot() {
  SnapshotState& snapshot = TheSnapshot();
  snapshot.obstacle = ObstacleOfWorld();
  // Save each main thread last, because it forks the copy while the other threads sleep.
  for (const bool first : {false, true}) {
    for (Thread& thread : UsedThreads()) {
      if (thread.state == State::kFree || (thread.tid == thread.pid) != first) continue;
      if (snapshot.obstacle == SnapshotObstacle::kNone) SendRequest(thread, kSave);
      thread.saved = true;
      thread.listened = thread.only_listens;
    }
  }
  if (snapshot.obstacle == SnapshotObstacle::kNone) return ReportStage(SnapshotStage::kTaken);
  snapshot.lost = true;
  Me().go = kHasTurn;
}

// Whether the thread has slept through the run, and no connection or signal waits for it. Its
// process, which has no other thread, is then as it was. Others restore what they share with it.
bool IsUntouched(const Thread& thread) {
  return thread.listened && thread.only_listens && thread.wakeup == Wakeup::kNoneYet &&
         thread.signals + TheScheduler().parkings == TheScheduler().signals;
}

// Each thread wakes the next. Children come before their parents, to which they send signals, so
// the first process is the last one. `last`: the thread that is back, if any is.
void WakeNextThreadToRestore(const Thread* last) {
  const auto threads = UsedThreads();
  for (const bool first : {false, true}) {
    for (size_t i = threads.size(); i-- > 0;) {
      Thread& thread = threads[i];
      if (!thread.saved || (thread.tid == thread.pid) != first || IsUntouched(thread)) continue;
      if (last == nullptr) return SendGo(thread, kGoBack);
      if (last == &thread) last = nullptr;
    }
  }
}

void ReturnToSnapshot() {
  const auto threads = UsedThreads();
  const auto is_new_process = [](const Thread& thread) {
    return IsAlive(thread) && !HasSavedThread(thread.pid);
  };
  for (const Thread& thread : threads) {
    if (is_new_process(thread)) Syscall(SYS_kill, thread.pid, SIGKILL);
    if (thread.saved && thread.stop_signal != 0) Syscall(SYS_kill, thread.pid, SIGCONT);
  }
  for (Thread& thread : threads) {
    if (is_new_process(thread)) {
      AwaitEndOf(thread.pid);
    } else if (IsAlive(thread) && !thread.saved) {
      SendRequest(thread, kEndThread);
    }
  }
  WakeNextThreadToRestore(nullptr);
  const timespec patience = ToTimespec(100 * kMillisecond);
  const auto is_killed = [](const Thread& each) {
    return each.saved && HasThreadEnded(each.pid, each.tid);
  };
  bool is_broken = false;
  while (Me().go != kGoBack && !is_broken) {
    is_broken = Syscall(SYS_futex, &Me().go, FUTEX_WAIT, 0, &patience) == -ETIMEDOUT &&
                std::ranges::any_of(threads, is_killed);
  }
  if (is_broken) {
    TheSnapshot().lost = true;
  } else {
    HandleRequest(kGoBack);
  }
  ReportStage(TheSnapshot().lost ? SnapshotStage::kLost : SnapshotStage::kBack);
  if (TheSnapshot().lost) Syscall(SYS_exit_group, 0);
}

bool IsHarmlessPrctl(int option) {
  constexpr int kNamesMemory = 0x53564d41;  // PR_SET_VMA
  return option == PR_GET_NAME || option == PR_GET_DUMPABLE || option == PR_CAPBSET_READ ||
         option == PR_GET_SECUREBITS || option == kNamesMemory;
}

}  // namespace

void ReachSnapshotPoint(SnapshotPoint place) {
  if (TheSnapshot().place != place || TheSnapshot().obstacle != SnapshotObstacle::kNeverThere)
    return;
  AwaitTurn(&TakeSnapshot);
}

void HandleRequest(uint32_t request) {
  Thread& me = Me();
  if (request == kSave) {
    if (PendingSignals() != 0) {
      TheSnapshot().obstacle = SnapshotObstacle::kUnread;
    } else if (me.tid == me.pid) {
      TheSnapshot().obstacle = SaveProcess();
    }
  }
  if (request == kGoBack) {
    const timespec at_once = {};
    for (SignalMask pending = 0; (pending = PendingSignals()) != 0;) {
      Syscall(SYS_rt_sigtimedwait, &pending, nullptr, &at_once, kMaskSize);
    }
    if (me.tid == me.pid && !RestoreProcessFromSnapshot()) TheSnapshot().lost = true;
    me.go = 0;
    return WakeNextThreadToRestore(&me);
  }
  if (me.go.exchange(0) != 0) Syscall(SYS_futex, &me.go, FUTEX_WAKE, 1);
  if (request == kEndThread) Syscall(SYS_exit, 0);
}

namespace {

bool CanUndoInProcess(long number, const std::array<uint64_t, 6>& arguments) {
  const auto first = static_cast<int>(arguments[0]);
  Saved& saved = OwnSaved();
  switch (number) {
    case SYS_rt_sigaction:
      if (arguments[1] != 0) NoteAction(first);
      return true;
    case SYS_chdir:
    case SYS_fchdir:
      saved.has_moved = true;
      return true;
    case SYS_setrlimit:
    case SYS_prlimit64:
      saved.has_limits = saved.has_limits || number == SYS_setrlimit || arguments[2] != 0;
      return true;
    case SYS_setpgid:
      return first != 0 && first != Me().process;
    case SYS_prctl:
      return IsHarmlessPrctl(first);
    default:
      return false;
  }
}

}  // namespace

void NoteCall(long number, Undo undo, const std::array<uint64_t, 6>& arguments, long result) {
  if (result < 0 || undo == Undo::kAlways) return;
  if (number == SYS_madvise && (arguments[2] == MADV_DONTFORK || arguments[2] == MADV_WIPEONFORK)) {
    forks_in_part = true;
  }
  if (!IsSavedProcess()) return;
  const bool can_undo =
      (undo == Undo::kProcess && CanUndoInProcess(number, arguments)) ||
      (undo == Undo::kDescriptors && OwnSaved().descriptors.CanUndo(number, arguments)) ||
      (undo == Undo::kPages && OwnSaved().pages.CanUndo(number, arguments, result));
  if (!can_undo) MarkSnapshotLost();
}

void NoteAction(int signal) {
  if (IsSavedProcess()) OwnSaved().changed |= MaskOf(signal);
}

void MarkSnapshotLost() {
  if (IsSavedProcess()) TheSnapshot().lost = true;
}

bool Park(int status) {
  Thread& me = Me();
  if (!IsSavedProcess() || TheSnapshot().obstacle != SnapshotObstacle::kNone) {
    if (me.process == kFirstNumber) ReportStage(SnapshotStage::kLost);
    return false;
  }
  const auto is_gone = [](const Thread& thread) { return thread.saved && !IsAlive(thread); };
  if (std::ranges::any_of(UsedThreads(), is_gone)) TheSnapshot().lost = true;
  if (me.process == kFirstNumber) {
    if (!TheSnapshot().lost && status == 0) AwaitTurn(&ReturnToSnapshot);
    ReportStage(SnapshotStage::kLost);
    return false;
  }
  // Exit instead of parking if orphans keep running: they would notice a parked parent.
  const auto stays = [&](const Thread& thread) {
    return thread.state != State::kFree && thread.of_program && thread.pid != me.pid;
  };
  if (me.of_program && TheConfig().outlives_program && std::ranges::any_of(UsedThreads(), stays)) {
    return false;
  }
  if (TheSnapshot().lost || Syscall(SYS_getppid) != UsedThreads().front().pid) return false;
  OwnSaved().descriptors.CloseNew();
  for (Thread& thread : UsedThreads()) {
    if (IsAlive(thread) && thread.pid == me.pid) thread.parking = ParkingState::kParked;
  }
  me.parking = ParkingState::kUnreaped;
  me.status = status;
  return true;
}

bool ParkThread() {
  if (!IsSavedProcess() || TheSnapshot().obstacle != SnapshotObstacle::kNone) return false;
  Thread& me = Me();
  const auto is_first = [&](const Thread& thread) {
    return thread.state != State::kFree && thread.tid == me.pid;
  };
  if (is_first(me)) {
    // End the parked threads too, so that the process can end with its last running thread.
    for (Thread& thread : UsedThreads()) {
      if (thread.pid == me.pid &&
          std::exchange(thread.parking, ParkingState::kNone) != ParkingState::kNone)
        SendRequest(thread, kEndThread);
    }
    return false;
  }
  if (!me.saved || std::ranges::none_of(UsedThreads(), is_first)) return false;
  if (me.clear_tid != 0) *reinterpret_cast<int*>(me.clear_tid) = 0;
  me.parking = ParkingState::kParked;
  return true;
}

int WaitForParked(int number, int* status) {
  if (Me().process != kFirstNumber) return 0;
  for (Thread& thread : UsedThreads()) {
    if (thread.parking != ParkingState::kUnreaped || (number != -1 && number != thread.process))
      continue;
    thread.parking = ParkingState::kParked;
    if (status != nullptr) *status = thread.status;
    return thread.process;
  }
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
