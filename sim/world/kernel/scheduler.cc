#include "sim/world/kernel/scheduler.h"

#include <asm/prctl.h>
#include <linux/futex.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <memory>
#include <utility>

#include "sim/world/kernel/adoption.h"
#include "sim/world/kernel/checkpoint/checkpoint.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/closing.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/scheduling/run_queue.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/snapshot/gate.h"
#include "sim/world/kernel/snapshot/pages.h"
#include "sim/world/kernel/snapshot/snapshot.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

std::array<OwnThread, kMostThreads> own_threads;

// The state of a thread as /proc shows it: 'R', 'S', 'T', 'Z'. 'X' if it is gone.
char StateOf(int pid, int tid) {
  Text<64> path = FileOfProcess(pid, "task/");
  path << static_cast<uint64_t>(tid) << "/stat";
  std::array<char, 256> text;
  const long size = ReadBeginning(path.c_str(), text);
  if (size <= 0) return 'X';
  // Find the last ')', because the program's name in the parentheses may contain any character.
  const size_t end = std::string_view(text.data(), static_cast<size_t>(size)).rfind(')');
  return end == std::string_view::npos ? 'X' : text[end + 2];
}

void AwaitExitingThread() {
  const int pid = TheScheduler().leaving_pid;
  const int tid = TheScheduler().leaving_tid;
  const PendingExit leaving = std::exchange(TheScheduler().leaving, PendingExit::kNobody);
  if (leaving == PendingExit::kNobody) return;
  if (leaving == PendingExit::kProcessEnds) return AwaitEndOf(pid);
  if (leaving == PendingExit::kProcessStops) return AwaitSuspensionOf(pid);
  // The first thread of a process stays as a zombie until the others have ended.
  while (tid == pid ? !HasThreadEnded(pid, tid) : Syscall(SYS_tgkill, pid, tid, 0) == 0) {
    Syscall(SYS_sched_yield);
  }
}

RunQueue Queue() { return {UsedThreads(), TheScheduler().waits, TheNodes().all, TheClock().now}; }
bool CanRun(const Thread& thread) { return Queue().CanRun(thread); }

void WaitOn(Thread& thread) {
  thread.needs_poll = false;
  TheScheduler().waits.Add(IndexOf(thread), thread.deadline);
}

void BeginToWait(uint32_t awaits, Nanos deadline) {
  Thread& me = Me();
  me.awaits = awaits;
  me.deadline = deadline;
  ChangeState(me, State::kWaits);
  WaitOn(me);
  WaitIndex& waits = TheScheduler().waits;
  if ((awaits & (kData | kSpace)) != 0) waits.NoteNode(Own().index, me.node);
  waits.NoteFutex(Own().index, (awaits & kFutex) != 0);
}

void BeginToRun() {
  ChangeState(Me(), State::kRuns);
  TheScheduler().waits.Remove(Own().index);
}

// Whether only a descriptor can end the thread's wait now: no signal, deadline or timer.
bool WaitsOnlyForDescriptors(const Thread& thread) {
  return thread.state == State::kWaits && thread.signals == TheScheduler().signals &&
         thread.deadline > TheClock().now && NextTimer() > TheClock().now;
}

// Threads of one process share their descriptors, so this one can poll on behalf of `thread`. That
// is much cheaper than a switch.
bool HasEmptyEpoll(Thread& thread) {
  if (IsStillIdle(thread)) return true;
  pollfd polled = {thread.epoll - 1, POLLIN, 0};
  return thread.pid == Me().pid && Syscall(SYS_poll, &polled, 1, 0) == 0;
}

// Has the effects of a turn in which the thread finds nothing and waits again, without a switch.
void PretendTurn(Thread& thread) {
  thread.waited = TheClock().now;
  TheScheduler().no_wait = TheScheduler().readings = 0;
}

// The next thread after `from` that can run and may find something, or -1. `from` becomes the last
// one whose turn was pretended.
int NextThreadWorthSwitchingTo(int& from) {
  for (;;) {
    const int next = Queue().NextAfter(from);
    if (next < 0) return -1;
    Thread& thread = ThreadAt(next);
    if (!WaitsOnlyForDescriptors(thread)) return next;
    if (thread.epoll != 0 && thread.pid == ThreadAt(from).pid) {
      if (!HasEmptyEpoll(thread)) return next;
    } else {
      // Really switch to the thread after a change of the network, so that it applies the change.
      if (TheNetwork().changed || !IsStillIdle(thread)) return next;
      PretendTurn(thread);
      from = next;
    }
    WaitOn(thread);
  }
}

// Wakes a thread whose process is the owner of a descriptor, because Linux may have sent it SIGIO
// when data or space came.
void WakeForIoSignal(Thread& thread) {
  if (!thread.gets_io_signals || thread.state == State::kFree) return;
  ++TheScheduler().signals;
  if (thread.state == State::kWaits && thread.awaits != kNothing) MarkForPoll(thread);
}

int CloseWorld(WorldEnd end, int from) {
  BeginClosing(end, from);
  return NextToClose();
}

bool AwaitsOutside(const Thread& thread, WaitReason way) {
  return thread.state == State::kWaits && (thread.awaits & way) != 0 && !Queue().IsHeld(thread);
}

// Returns the next thread after `from` that waits for the outside, or -1. It gets the turn in order
// to wait in real time. That wait is limited if `brief` is set, or if another thread waits for the
// outside too.
int NextWaitingForOutside(int from, bool brief) {
  const int top = TheScheduler().top;
  int next = -1;
  for (int i = 1; i <= top; ++i) {
    const Thread& thread = ThreadAt((from + i) % top);
    if (!AwaitsOutside(thread, kOutside)) continue;
    brief = brief || next >= 0;
    if (next < 0) next = IndexOf(thread);
  }
  if (next >= 0) ThreadAt(next).really_ms = brief ? kOutsideSliceMs : -1;
  return next;
}

// The thread that runs before time moves to this instant, or -1. Closes the world at a deadlock.
int NextBefore(Nanos instant, int from) {
  if (instant == kNever) {
    const int next = NextWaitingForOutside(from, /*brief=*/false);
    return next >= 0 ? next : CloseWorld(WorldEnd::kDeadlock, from);
  }
  const auto holds = [](const Thread& thread) { return AwaitsOutside(thread, kHoldsTime); };
  const bool is_held = TheFiles().channel_count > 0 && instant > TheClock().now &&
                       std::ranges::any_of(UsedThreads(), holds);
  return is_held ? NextWaitingForOutside(from, /*brief=*/true) : -1;
}

void AdvanceTimeTo(Nanos instant) {
  if (instant <= TheClock().now) return;
  if (StopsAtCalls()) StopBeforeTime(instant);
  const timespec difference = ToTimespec(instant - TheClock().now);
  if (TheConfig().real_time) Syscall(SYS_nanosleep, &difference, nullptr);
  TheClock().now = instant;
  ++TheScheduler().moves;
  TheScheduler().calls_at_move = TheScheduler().calls;
}

// Advances time after many calls at one instant (SchedulingPolicy::charges_busy_threads).
void AdvanceTimeForCalls() {
  constexpr uint64_t kMostCalls = 10'000;  // 10 ms at the default cost; traces depend on it
  if (!TheScheduler().policy.charges_busy_threads || TheInit().program == 0 ||
      TheScheduler().calls - TheScheduler().calls_at_move < kMostCalls) {
    return;
  }
  TheScheduler().calls_at_move = TheScheduler().calls;
  const Nanos until = TheInit().program_start + TheScheduler().until;
  TheClock().now = std::max(
      TheClock().now, std::min(until, TheClock().now + Nanos{kMostCalls} * TheProgram().call_cost));
  FireTimers();
  DeliverDueNetworkEvents();
  for (Thread& thread : UsedThreads()) {
    if (thread.state == State::kWaits && thread.deadline <= TheClock().now) MarkForPoll(thread);
  }
}

// A thread of the service that can run, or -1. `from`: as for NextThreadWorthSwitchingTo.
int NextOfService(int& from) {
  if (const int backlog = TheAdopted().backlog; backlog != 0 && Me().of_program) {
    Thread& server = ThreadAt(backlog);
    // Interrupt the wait of a service that has a backlog, as a signal would, because the program's
    // call may have made space for the backlog.
    if (!server.of_program && server.epoll != 0) {
      server.closes = true;
      MarkForPoll(server);
    }
  }
  for (;;) {
    const int next = TheScheduler().waits.FindNotWaiting(0, TheScheduler().top, [](int index) {
      return !ThreadAt(index).of_program && CanRun(ThreadAt(index));
    });
    if (next < 0) return -1;
    Thread& thread = ThreadAt(next);
    if (!WaitsOnlyForDescriptors(thread) || TheNetwork().changed || !IsStillIdle(thread))
      return next;
    PretendTurn(thread);
    WaitOn(thread);
    from = next;
  }
}

// The next thread that can run after `from`, in the order of their indices. Moves time if it must.
int Next(int from) {
  if (IsClosing()) return NextToClose();
  AdvanceTimeForCalls();
  if (TheScheduler().policy.service_runs_first) {
    int& ran_last = TheAdopted().ran_last;
    if (Me().of_program) ran_last = from;
    if (const int next = NextOfService(from); next >= 0) return next;
    if (CanRun(ThreadAt(ran_last))) return ran_last;
  }
  for (;;) {
    if (const int next = NextThreadWorthSwitchingTo(from); next >= 0) return next;
    if (TheInit().program != 0 && UnlockGate()) continue;
    const auto [first, due] = Queue().FirstDue();
    const Nanos timer = std::min(NextTimerWithEffect(), NextNetworkEventTime());
    // While the service starts, the first process has a bound of its own.
    const Nanos since = TheScheduler().policy.bound_follows_events ? TheProgram().last_event
                                                                   : TheInit().program_start;
    const Nanos until =
        TheInit().program == 0 ? kNever : since + std::min(TheScheduler().until, kNever - since);
    if (const int next = NextBefore(std::min(timer, due), from); next >= 0) return next;
    if (std::min(timer, due) > until) {
      AdvanceTimeTo(until);
      return CloseWorld(WorldEnd::kUntil, from);
    }
    AdvanceTimeTo(std::min(timer, due));
    if (timer <= due || NextTimer() <= due) {
      FireTimers();
      DeliverDueNetworkEvents();
      continue;
    }
    return first;
  }
}

[[noreturn]] void GiveUpOnDefect(std::string_view what) {
  GiveUp((Text<128>("a bug in cmapsim's scheduler (please report it): ") << what).view());
}

void GiveTurn(int to) {
  BlockSignalsNow();
  ShowRegisters();  // the next thread may stop the world before this one sleeps
  const Nanos last_switch = std::exchange(TheScheduler().switched_at, TheClock().now);
  if (const std::string_view broken = Queue().InvariantBrokenBySwitch(to, last_switch);
      !broken.empty())
    GiveUpOnDefect(broken);
  TheScheduler().running = to;
  SendGo(ThreadAt(to), kHasTurn);
  // An adopted process that has not entered yet sleeps on this word, and not on its thread's `go`.
  if (TheAdopted().thread != 0 && TheAdopted().pid == 0) {
    Syscall(SYS_futex, &TheAdopted().thread, FUTEX_WAKE, 1);
  }
}

// Prefers a pidfd: /proc may be that of another pid namespace, where all our processes seem gone.
bool HasEnded(int pid) {
  const long fd = Syscall(SYS_pidfd_open, pid, 0);
  if (fd < 0) return fd == -ESRCH || (fd != -EMFILE && HasThreadEnded(pid, pid));
  pollfd end = {static_cast<int>(fd), POLLIN, 0};
  const bool has_ended = Syscall(SYS_poll, &end, 1, 0) == 1;
  Syscall(SYS_close, fd);
  return has_ended;
}

// Takes the turn if the process that has it was killed from outside. Returns whether it did.
bool TakeTurnFromKilled() {
  int turn = std::atomic_ref<int>(TheScheduler().running).load();
  const int pid = ThreadAt(turn).pid;
  if (turn == Own().index || pid == 0 || !HasEnded(pid)) return false;
  if (!std::atomic_ref<int>(TheScheduler().running).compare_exchange_strong(turn, Own().index))
    return false;
  TheScheduler().lost_process = true;
  FreeThreadsAndTimers(pid);
  ++TheScheduler().signals;
  Wake(kAnything);
  return true;
}

// Ends the world if the process that has the turn computes for too long without a call.
void EnforceCpuTimeLimit(uint64_t& calls, Nanos& since) {
  const int turn = TheScheduler().running;
  const int pid = ThreadAt(turn).pid;
  constexpr int kOfProcess = 2;  // selects a process's CPU clock, as in clock_getcpuclockid(3)
  timespec used = {};
  if (pid <= 0 || Syscall(SYS_clock_gettime, ~pid * 8 + kOfProcess, &used) != 0) return;
  const Nanos now = used.tv_sec * kSecond + used.tv_nsec;
  if (std::exchange(calls, TheScheduler().calls) != TheScheduler().calls) since = now;
  if (now - since <= TheConfig().processor_limit) return;
  if (!Interrupt(ThreadAt(turn))) EndWorld(WorldEnd::kProcessor, turn);
  since = now;
}

void Sleep(void (*before)()) {
  Thread& me = Me();
  ShowRegisters();
  std::atomic_ref(me.sleeps) = true;
  if (before != nullptr) before();
  // The first process sleeps nearly all the time, so it is the one to enforce `processor_limit`.
  const bool watches = me.number == kFirstNumber && TheConfig().processor_limit != 0;
  const timespec patience = ToTimespec(watches ? 50 * kMillisecond : kSecond);
  // A timeout makes each sleep slower, so only the first process checks for killed processes. With
  // an adopted process all processes check, because the world can outlast its first one.
  const bool looks_around = me.process == kFirstNumber || TheAdopted().expected;
  const timespec* const timeout = looks_around ? &patience : nullptr;
  uint64_t calls = 0;
  Nanos since = 0;
  for (uint32_t go = me.go; go != kHasTurn; go = me.go) {
    if (go >= kFirstCheckpointRequest) {
      JoinCheckpoint();
    } else if (go == kEndStop) {
      EndStop();
    } else if (go != 0) {
      HandleRequest(go);
    } else if (SleepOnGo(timeout) == -ETIMEDOUT && me.go == 0) {
      if (TakeTurnFromKilled()) break;
      if (watches) EnforceCpuTimeLimit(calls, since);
    }
  }
  me.sleeps = false;
}

// Calls `sleep(before)` on another stack. All that this thread needs to go on is then on its own
// stack and in `left` (entry.cc).
extern "C" void CmapsimSleepOn(void (*before)(), decltype(&Sleep) sleep, uint64_t stack,
                               uint64_t* left);

uint64_t StackForSleep() {
  constexpr uint64_t kSize = 32 << 10;
  static std::array<bool, kMostThreads> mapped;
  const auto index = static_cast<uint64_t>(Own().index);
  if (!mapped[index]) {
    Syscall(SYS_mmap, kSleepAddress + index * kSize, kSize, PROT_READ | PROT_WRITE,
            MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    mapped[index] = true;
  }
  return kSleepAddress + (index + 1) * kSize;
}

}  // namespace

bool HasThreadEnded(int pid, int tid) {
  const char state = StateOf(pid, tid);
  return state == 'Z' || state == 'X';
}

Nanos NextDue() { return std::min({NextTimer(), NextNetworkEventTime(), Queue().FirstDue().at}); }

OwnThread& OwnOf(int index) { return own_threads[static_cast<size_t>(index)]; }

void BecomeThread(int index) {
  OwnThread& own = OwnOf(index);
  own = OwnThread();
  own.self = &own;
  own.index = index;
  own.handler_stack_flags = SS_DISABLE;
  Syscall(SYS_arch_prctl, ARCH_SET_GS, &own);
}

void KeepToProcessor() {
  const auto processor = static_cast<size_t>(TheScheduler().processor - 1);
  std::array<uint64_t, 16> processors = {};
  processors[processor / 64 % processors.size()] = uint64_t{1} << processor % 64;
  Syscall(SYS_sched_setaffinity, 0, sizeof processors, processors.data());
}

int NewThread() {
  for (int i = 0; i < MostThreadsFor(TheNodes().count); ++i) {
    Thread& thread = ThreadAt(i);
    if (thread.state != State::kFree || thread.saved || thread.is_parked()) continue;
    std::destroy_at(&thread);
    std::construct_at(&thread);
    TheScheduler().waits.Remove(i);
    thread.deadline = kNever;
    thread.waited = TheClock().now;
    TheScheduler().top = std::max(TheScheduler().top, i + 1);
    return i;
  }
  EndWorld(WorldEnd::kProcesses, Own().index);
}

void ChangeState(Thread& thread, State next) {
  if (!thread.state.ChangeTo(next)) GiveUpOnDefect("invalid thread state transition");
}

void SendGo(Thread& thread, uint32_t go) {
  thread.go = go;
  Syscall(SYS_futex, &thread.go, FUTEX_WAKE, 1);
}

bool SendRequestAndWait(Thread& thread, uint32_t request) {
  SendGo(thread, request);
  const timespec patience = ToTimespec(100 * kMillisecond);
  while (thread.go != 0) {
    if (Syscall(SYS_futex, &thread.go, FUTEX_WAIT, request, &patience) == -ETIMEDOUT &&
        HasThreadEnded(thread.pid, thread.tid)) {
      return false;
    }
  }
  return true;
}

void MarkForPoll(Thread& thread) {
  thread.needs_poll = true;
  TheScheduler().waits.Remove(IndexOf(thread));
}

void WakeOn(int node, uint32_t awaited) {
  const Thread& me = Me();
  const bool program_sends = me.of_program && me.call == SYS_sendto;
  if (TheScheduler().linux_sends_signals) {
    for (Thread& thread : UsedThreads()) {
      if (!program_sends || !thread.unconnected) WakeForIoSignal(thread);
    }
  }
  TheScheduler().waits.ForEachOnNode(node, TheScheduler().top, [&](int index) {
    Thread& thread = ThreadAt(index);
    if (program_sends && thread.unconnected) return;
    const bool waits = thread.state == State::kWaits && (thread.awaits & awaited) != 0;
    if (waits && thread.node == node && thread.aside == me.aside) MarkForPoll(thread);
  });
}

void Wake(uint32_t awaited) {
  NoteEvent();
  if ((awaited & ~(kData | kSpace)) == 0) return WakeOn(Me().node, awaited);
  for (int i = 0; i < TheScheduler().top; ++i) {
    Thread& thread = ThreadAt(i);
    WakeForIoSignal(thread);
    if (thread.state == State::kWaits && (thread.awaits & awaited) != 0) MarkForPoll(thread);
  }
}

void AwaitTurn(void (*before)()) {
  if (TheSnapshot().place == SnapshotPoint::kNone) {
    Sleep(before);
  } else {
    CmapsimSleepOn(before, &Sleep, StackForSleep(), &Own().left_stack);
  }
  if (TheAdopted().leaves) Syscall(SYS_exit, 0);
  Me().go = 0;
  BeginToRun();
  AwaitExitingThread();
  AttendToNetwork();
}

void Wait(uint32_t awaits, Nanos deadline) {
  Thread& me = Me();
  const bool asked = awaits != kNothing && (awaits & kBusy) == 0;
  if (asked) TheScheduler().no_wait = TheScheduler().readings = me.slice = 0;
  const uint64_t moves = TheScheduler().moves;
  if (Own().makes_events) NoteEvent();
  BeginToWait(awaits, deadline);
  const int next = Next(Own().index);
  if (next == Own().index) {
    BeginToRun();
  } else {
    GiveTurn(next);
    AwaitTurn();
  }
  if (awaits != kNothing && moves != TheScheduler().moves) me.work = {};
  if (asked) me.waited = TheClock().now;
  me.epoll = 0;  // a handler of a signal may wait for something else
  me.wakeup = Wakeup::kNotAsked;
  me.only_listens = false;
  FireDescriptorTimers();
}

void SwitchTo(int index) {
  ChangeState(Me(), State::kReady);
  GiveTurn(index);
  AwaitTurn();
}

void AwaitService() {
  const Thread& me = Me();
  if (!TheScheduler().policy.service_runs_first || me.borrows || me.keeps_turn || me.closes) return;
  int from = Own().index;
  const int next = TheEnd().closing == WorldEnd::kNone ? NextOfService(from) : -1;
  if (next < 0) return;
  TheAdopted().ran_last = Own().index;
  SwitchTo(next);
}

void ResumeVforkParent(Thread& borrower) {
  if (!std::exchange(borrower.borrows, false)) return;
  // Check the parent's state, because it may have been killed meanwhile.
  Thread& lender = ThreadAt(borrower.lender);
  if (lender.state == State::kLends) ChangeState(lender, State::kReady);
}

void FreeThreadsAndTimers(int pid) {
  // Interrupt the first process's wait. An adopted process is not its child, so no SIGCHLD comes.
  if (pid == TheAdopted().pid) TheAdopted().ended = TheScheduler().threads[0].closes = true;
  for (int i = 0; i < TheScheduler().top; ++i) {
    Thread& thread = ThreadAt(i);
    if (thread.state == State::kFree || thread.pid != pid) continue;
    ChangeState(thread, State::kFree);
    ResumeVforkParent(thread);
    NoteClosedDescriptors(thread.node);
  }
  for (Timer& timer : UsedTimers()) {
    if (timer.pid == pid) FreeTimer(timer);
  }
}

void PassTurnForExit(bool process, int status) {
  Thread& me = Me();
  if (process) StopBeforeExit(status);
  if (process) NotifyAdoptedOfEnd();
  if (me.process != TheInit().program) MeasurePeaksIfGrown();  // the parent may ask for the peaks
  const bool parked = process ? Park(status) : ParkThread();
  ChangeState(me, State::kFree);
  ResumeVforkParent(me);
  const auto is_own_one = [&](const Thread& thread) {
    return thread.state != State::kFree && thread.pid == me.pid;
  };
  process = process || std::ranges::none_of(UsedThreads(), is_own_one);
  if (process && me.process == kFirstNumber) return;  // the world ends with it
  if (!parked)
    TheScheduler().leaving = process ? PendingExit::kProcessEnds : PendingExit::kThreadEnds;
  TheScheduler().leaving_pid = me.pid;
  TheScheduler().leaving_tid = me.tid;
  if (process) {
    FreeThreadsAndTimers(me.pid);
    NoteClosedDescriptors(me.node);
    Wake(kAnything);
  } else {
    for (Thread& thread : UsedThreads()) {
      if (!is_own_one(thread) || thread.state != State::kWaits) continue;
      if ((thread.awaits & kFutex) == 0 || thread.futex != me.clear_tid) continue;
      MarkForPoll(thread);
      thread.woken = true;
    }
  }
  ++TheScheduler().signals;
  if (parked) ++TheScheduler().parkings;
  GiveTurn(Next(Own().index));
  if (parked) AwaitTurn();  // the next run resumes this thread from the snapshot
}

void AwaitEndOf(int pid) {
  StopForRelease(pid);
  const long fd = Syscall(SYS_pidfd_open, pid, 0);
  if (fd >= 0) {
    pollfd end = {static_cast<int>(fd), POLLIN, 0};
    while (Syscall(SYS_poll, &end, 1, -1) < 0) {
    }
    Syscall(SYS_close, fd);
  } else {
    while (!HasThreadEnded(pid, pid)) Syscall(SYS_sched_yield);
  }
  // Linux notifies the parent and reparents orphans under a lock. Wait for the lock by waitid.
  siginfo_t information;
  Syscall(SYS_waitid, P_ALL, 0, &information, WEXITED | WNOHANG | WNOWAIT, 0);
}

void SetStopSignal(int pid, int signal) {
  for (Thread& thread : UsedThreads()) {
    if (thread.pid != pid) continue;
    thread.stopped = signal != 0;
    thread.stop_signal = signal;
  }
}

void SuspendOwnProcess(int signal) {
  Thread& me = Me();
  SetStopSignal(me.pid, signal);
  ChangeState(me, State::kReady);
  TheScheduler().leaving = PendingExit::kProcessStops;
  TheScheduler().leaving_pid = me.pid;
  ++TheScheduler().signals;
  Wake(kAnything);
  GiveTurn(Next(Own().index));
  Syscall(SYS_kill, me.pid, SIGSTOP);
  AwaitTurn();
}

void AwaitSuspensionOf(int pid) {
  for (int i = 0; i < TheScheduler().top; ++i) {
    const Thread& thread = ThreadAt(i);
    if (thread.state == State::kFree || thread.pid != pid) continue;
    // A traced thread is in state 't' when it is stopped, but also for a moment at each call. So it
    // counts as stopped only if it stays in that state for this many polls in a row.
    constexpr int kLooksAtTraced = 1000;
    int traced = 0;
    for (char state = 0; state != 'T' && state != 'X' && state != 'Z' && traced < kLooksAtTraced;) {
      state = StateOf(pid, thread.tid);
      traced = state == 't' ? traced + 1 : 0;
      Syscall(SYS_sched_yield);
    }
  }
}

void GiveUp(std::string_view reason) {
  auto& text = TheEnd().reason;
  text[reason.copy(text.data(), text.size() - 1)] = '\0';
  EndWorld(WorldEnd::kGivenUp, TheScheduler().running);
}

void EndWorld(WorldEnd end, int detail) {
  if (TheEnd().closing == WorldEnd::kNone) TheEnd().detail = detail;
  TheEnd().how = TheEnd().closing == WorldEnd::kNone ? end : TheEnd().closing;
  Syscall(SYS_futex, &TheEnd().how, FUTEX_WAKE, 1);
  for (;;) Syscall(SYS_pause);
}

}  // namespace kernel
}  // namespace cmapsim
