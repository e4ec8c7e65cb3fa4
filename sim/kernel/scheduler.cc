#include "sim/kernel/scheduler.h"

#include <asm/prctl.h>
#include <fcntl.h>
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

#include "sim/kernel/clock.h"
#include "sim/kernel/closing.h"
#include "sim/kernel/network.h"
#include "sim/kernel/snapshot/gate.h"
#include "sim/kernel/snapshot/pages.h"
#include "sim/kernel/snapshot/snapshot.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

std::array<OwnThread, kMostThreads> own_threads;

// The state of a thread as /proc shows it: 'R', 'S', 'T', 'Z'. 'X' if it is gone.
char StateOf(int pid, int tid) {
  Text<64> path = FileOfProcess(pid, "task/");
  path << static_cast<uint64_t>(tid) << "/stat";
  const long fd = Syscall(SYS_open, path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return 'X';
  std::array<char, 256> text;
  const long size = Syscall(SYS_read, fd, text.data(), text.size());
  Syscall(SYS_close, fd);
  if (size <= 0) return 'X';
  // The name of the program stands in brackets, and may have any character.
  const size_t end = std::string_view(text.data(), static_cast<size_t>(size)).rfind(')');
  return end == std::string_view::npos ? 'X' : text[end + 2];
}

void AwaitWhoLeft() {
  World& world = TheWorld();
  const int pid = world.leaving_pid;
  const int tid = world.leaving_tid;
  const Leaving leaving = std::exchange(world.leaving, Leaving::kNobody);
  if (leaving == Leaving::kNobody) return;
  if (leaving == Leaving::kProcessEnds) return AwaitEndOf(pid);
  if (leaving == Leaving::kProcessStops) return AwaitStopOf(pid);
  // The first thread of a process stays as a zombie until the others have ended.
  while (tid == pid ? !IsOver(pid, tid) : Syscall(SYS_tgkill, pid, tid, 0) == 0) {
    Syscall(SYS_sched_yield);
  }
}

// The instant from which on a thread can run. kNever: others must do something before.
Nanos DueOf(const Thread& thread) {
  if (thread.stopped) return kNever;
  const Nanos frozen_until = TheWorld().node[static_cast<size_t>(thread.node)].frozen_until;
  const bool ready = thread.state == State::kReady || thread.needs_poll;
  if (thread.state != State::kWaits && thread.state != State::kReady) return kNever;
  return std::max(ready ? 0 : thread.deadline, frozen_until);
}

bool CanRun(const Thread& thread) {
  if (IsHeld(thread)) return false;
  return thread.state == State::kReady || (thread.state == State::kWaits && thread.needs_poll);
}

// Threads of one process share their descriptors. To look for another one is much cheaper than to
// give it the turn.
bool WouldFindNothing(const Thread& thread, const Thread& me) {
  const World& world = TheWorld();
  const bool only_for_data = thread.state == State::kWaits && thread.epoll != 0 &&
                             thread.signals == world.signals && thread.deadline > world.now;
  if (!only_for_data || thread.pid != me.pid || NextTimer() <= world.now) return false;
  pollfd polled = {thread.epoll - 1, POLLIN, 0};
  return Syscall(SYS_poll, &polled, 1, 0) == 0;
}

int Close(WorldEnd end, int from) {
  BeginClosing(end, from);
  return NextToClose();
}

// Nobody in the world can help anybody.
int NextByOutside(int from) {
  World& world = TheWorld();
  for (int i = 0; i < world.top; ++i) {
    Thread& thread = world.threads[static_cast<size_t>(i)];
    if (thread.state != State::kWaits || (thread.awaits & kOutside) == 0) continue;
    thread.waits_really = true;
    return i;
  }
  return Close(WorldEnd::kDeadlock, from);
}

void MoveTo(Nanos instant) {
  World& world = TheWorld();
  if (instant <= world.now) return;
  const timespec difference = TimeOf(instant - world.now);
  if (world.real_time) Syscall(SYS_nanosleep, &difference, nullptr);
  world.now = instant;
  ++world.moves;
  world.calls_at_move = world.calls;
}

// Threads that keep each other busy each wait all the time. Their calls take time all the same.
void MoveForCalls() {
  constexpr uint64_t kMostCalls = 10'000;
  World& world = TheWorld();
  if (world.guest.exists()) return;  // its own calls cost time
  if (!world.has_program || world.program == 0 || world.calls - world.calls_at_move < kMostCalls) {
    return;
  }
  world.calls_at_move = world.calls;
  const Nanos until = world.program_start + world.until;
  world.now = std::max(world.now,
                       std::min(until, world.now + Nanos{kMostCalls} * world.of_program.call_cost));
  FireTimers();
  BringDatagrams();
  for (Thread& thread : UsedThreads()) {
    if (thread.state == State::kWaits && thread.deadline <= world.now) thread.needs_poll = true;
  }
}

// Beside a guest (guest/guest.h): a thread of the service that can run, or -1.
int NextOfService() {
  const auto threads = UsedThreads();
  if (const int backlog = TheWorld().guest.backlog; backlog != 0 && Me().of_program) {
    Thread& server = threads[static_cast<size_t>(backlog)];
    // Its wait ends as by a signal.
    if (!server.of_program && server.epoll != 0) server.closes = server.needs_poll = true;
  }
  const auto found = std::ranges::find_if(
      threads, [](const Thread& thread) { return !thread.of_program && CanRun(thread); });
  return found == threads.end() ? -1 : static_cast<int>(found - threads.begin());
}

// The next thread that can run after `from`, in the order of their indices. Moves time if it must.
int Next(int from) {
  World& world = TheWorld();
  if (IsClosing()) return NextToClose();
  MoveForCalls();
  if (AdoptedProcess& guest = world.guest; guest.exists()) {
    if (Me().of_program) guest.ran_last = from;
    if (const int next = NextOfService(); next >= 0) return next;
    if (CanRun(world.threads[static_cast<size_t>(guest.ran_last)])) return guest.ran_last;
  }
  for (;;) {
    for (int i = 1; i <= world.top; ++i) {
      const int next = (from + i) % world.top;
      Thread& thread = world.threads[static_cast<size_t>(next)];
      if (!CanRun(thread)) continue;
      if (!WouldFindNothing(thread, Me())) return next;
      thread.needs_poll = false;
    }
    if (world.program != 0 && UnlockGate()) continue;
    int first = -1;
    Nanos due = kNever;
    for (int i = 0; i < world.top; ++i) {
      const Nanos instant = DueOf(world.threads[static_cast<size_t>(i)]);
      if (instant >= due) continue;
      first = i;
      due = instant;
    }
    const Nanos timer = std::min(NextTimer(), NextDatagram());
    // While the service starts, the first process has a bound of its own.
    const Nanos since = world.guest.exists() ? world.of_program.last_event : world.program_start;
    const Nanos until = world.program == 0 ? kNever : since + std::min(world.until, kNever - since);
    if (timer == kNever && due == kNever) return NextByOutside(from);
    if (std::min(timer, due) > until) {
      MoveTo(until);
      return Close(WorldEnd::kUntil, from);
    }
    MoveTo(std::min(timer, due));
    if (timer <= due) {
      FireTimers();
      BringDatagrams();
      continue;
    }
    return first;
  }
}

void GiveTurn(int to) {
  World& world = TheWorld();
  world.burst = 0;
  world.turn = to;
  std::atomic<uint32_t>& go = world.threads[static_cast<size_t>(to)].go;
  go = kHasTurn;
  Syscall(SYS_futex, &go, FUTEX_WAKE, 1);
  // A guest that has not come yet does not know its thread.
  if (world.guest.thread != 0 && world.guest.pid == 0) {
    Syscall(SYS_futex, &world.guest.thread, FUTEX_WAKE, 1);
  }
}

// Somebody outside killed the process that has the turn: this thread takes it.
bool TakeFromTheDead() {
  World& world = TheWorld();
  int turn = std::atomic_ref<int>(world.turn).load();
  const int pid = world.threads[static_cast<size_t>(turn)].pid;
  if (turn == Own().index || pid == 0 || !IsOver(pid, pid)) return false;
  if (!std::atomic_ref<int>(world.turn).compare_exchange_strong(turn, Own().index)) return false;
  world.lost_process = true;
  Forget(pid);
  ++world.signals;
  Wake(kAnything);
  return true;
}

// Ends the world if the process that has the turn computes for too long without a call.
void WatchProcessor(uint64_t& calls, Nanos& since) {
  const World& world = TheWorld();
  const int turn = world.turn;
  const int pid = world.threads[static_cast<size_t>(turn)].pid;
  constexpr int kOfProcess = 2;  // as clock_getcpuclockid(3) makes it
  timespec used = {};
  if (pid <= 0 || Syscall(SYS_clock_gettime, ~pid * 8 + kOfProcess, &used) != 0) return;
  const Nanos now = used.tv_sec * kSecond + used.tv_nsec;
  if (std::exchange(calls, world.calls) != world.calls) since = now;
  if (now - since > world.processor_limit) EndWorld(WorldEnd::kProcessor, turn);
}

void Sleep(void (*before)()) {
  Thread& me = Me();
  std::atomic_ref(me.sleeps) = true;
  if (before != nullptr) before();
  // The first process of the world waits nearly all the time.
  const bool watches = me.number == kFirstNumber && TheWorld().processor_limit != 0;
  const timespec patience = TimeOf(watches ? 50 * kMillisecond : kSecond);
  uint64_t calls = 0;
  Nanos since = 0;
  for (uint32_t go = 0; (go = me.go) != kHasTurn;) {
    if (go != 0) {
      HandleRequest(go);
    } else if (Syscall(SYS_futex, &me.go, FUTEX_WAIT, 0, &patience) == -ETIMEDOUT && me.go == 0) {
      if (TakeFromTheDead()) break;
      if (watches) WatchProcessor(calls, since);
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

bool IsOver(int pid, int tid) {
  const char state = StateOf(pid, tid);
  return state == 'Z' || state == 'X';
}

Nanos NextDue() {
  Nanos due = std::min(NextTimer(), NextDatagram());
  for (const Thread& thread : UsedThreads()) due = std::min(due, DueOf(thread));
  return due;
}

bool IsHeld(const Thread& thread) {
  const World& world = TheWorld();
  return thread.stopped || world.node[static_cast<size_t>(thread.node)].frozen_until > world.now;
}

OwnThread& OwnOf(int index) { return own_threads[static_cast<size_t>(index)]; }

void BecomeThread(int index) {
  OwnThread& own = OwnOf(index);
  own = OwnThread();
  own.self = &own;
  own.index = index;
  own.handler_stack_flags = SS_DISABLE;
  Syscall(SYS_arch_prctl, ARCH_SET_GS, &own);
}

int NewThread() {
  World& world = TheWorld();
  for (int i = 0; i < kMostThreads; ++i) {
    Thread& thread = world.threads[static_cast<size_t>(i)];
    if (thread.state != State::kFree || thread.saved || thread.parked) continue;
    std::destroy_at(&thread);
    std::construct_at(&thread);
    thread.deadline = kNever;
    thread.waited = world.now;
    world.top = std::max(world.top, i + 1);
    return i;
  }
  EndWorld(WorldEnd::kProcesses, Own().index);
}

void WakeOn(int node, uint32_t awaited) {
  const bool program_sends = Me().of_program && Me().call == SYS_sendto;
  for (Thread& thread : UsedThreads()) {
    if (program_sends && thread.unconnected) continue;
    const bool waits = thread.state == State::kWaits && (thread.awaits & awaited) != 0;
    if (waits && thread.node == node && thread.aside == Me().aside) thread.needs_poll = true;
  }
}

void Wake(uint32_t awaited) {
  World& world = TheWorld();
  if ((awaited & ~(kData | kRoom)) == 0 && !Own().reaches_far) return WakeOn(Me().node, awaited);
  for (int i = 0; i < world.top; ++i) {
    Thread& thread = world.threads[static_cast<size_t>(i)];
    if (thread.state == State::kWaits && (thread.awaits & awaited) != 0) thread.needs_poll = true;
  }
}

void AwaitTurn(void (*before)()) {
  if (TheWorld().snapshot.place == SnapshotPlace::kNone) {
    Sleep(before);
  } else {
    CmapsimSleepOn(before, &Sleep, StackForSleep(), &Own().left_stack);
  }
  if (TheWorld().guest.leaves) Syscall(SYS_exit, 0);
  Thread& me = Me();
  me.go = 0;
  me.state = State::kRuns;
  AwaitWhoLeft();
}

void Wait(uint32_t awaits, Nanos deadline) {
  Thread& me = Me();
  const bool asked = awaits != kNothing && (awaits & kBusy) == 0;
  if (asked) TheWorld().no_wait = TheWorld().readings = 0;
  const uint64_t moves = TheWorld().moves;
  me.awaits = awaits;
  me.deadline = deadline;
  me.needs_poll = false;
  me.state = State::kWaits;
  const int next = Next(Own().index);
  if (next == Own().index) {
    me.state = State::kRuns;
  } else {
    GiveTurn(next);
    AwaitTurn();
  }
  if (awaits != kNothing && moves != TheWorld().moves) me.work = {};
  if (asked) me.waited = TheWorld().now;
  me.epoll = 0;  // a handler of a signal may wait for something else
  FireDescriptorTimers();
}

void SwitchTo(int index) {
  Me().state = State::kReady;
  GiveTurn(index);
  AwaitTurn();
}

void AwaitService() {
  const Thread& me = Me();
  if (!TheWorld().guest.exists() || me.borrows || me.keeps_turn || me.closes) return;
  const int next = TheWorld().closing == WorldEnd::kNone ? NextOfService() : -1;
  if (next < 0) return;
  TheWorld().guest.ran_last = Own().index;
  SwitchTo(next);
}

void ReturnMemory(Thread& borrower) {
  if (!std::exchange(borrower.borrows, false)) return;
  TheWorld().threads[static_cast<size_t>(borrower.lender)].state = State::kReady;
}

void Forget(int pid) {
  World& world = TheWorld();
  // The first process is not the guest's parent.
  if (pid == world.guest.pid) world.guest.ended = world.threads[0].closes = true;
  for (int i = 0; i < world.top; ++i) {
    Thread& thread = world.threads[static_cast<size_t>(i)];
    if (thread.state == State::kFree || thread.pid != pid) continue;
    thread.state = State::kFree;
    ReturnMemory(thread);
  }
  for (Timer& timer : UsedTimers()) {
    if (timer.pid == pid) timer.pid = 0;
  }
}

void Leave(bool process, int status) {
  World& world = TheWorld();
  Thread& me = Me();
  const bool parked = process && Park(status);
  me.state = State::kFree;
  ReturnMemory(me);
  const auto is_of_mine = [&](const Thread& thread) {
    return thread.state != State::kFree && thread.pid == me.pid;
  };
  process = process || std::ranges::none_of(UsedThreads(), is_of_mine);
  if (process && me.process == kFirstNumber) return;  // the world ends with it
  if (!parked) world.leaving = process ? Leaving::kProcessEnds : Leaving::kThreadEnds;
  world.leaving_pid = me.pid;
  world.leaving_tid = me.tid;
  if (process) {
    Forget(me.pid);
    Wake(kAnything);
  } else {
    for (Thread& thread : UsedThreads()) {
      if (!is_of_mine(thread) || thread.state != State::kWaits) continue;
      if ((thread.awaits & kFutex) == 0 || thread.futex != me.clear_tid) continue;
      thread.needs_poll = true;
      thread.woken = true;
    }
  }
  ++world.signals;
  GiveTurn(Next(Own().index));
  if (parked) AwaitTurn();  // the next run goes on where this thread was at the snapshot
}

void AwaitEndOf(int pid) {
  const long fd = Syscall(SYS_pidfd_open, pid, 0);
  if (fd >= 0) {
    pollfd end = {static_cast<int>(fd), POLLIN, 0};
    while (Syscall(SYS_poll, &end, 1, -1) < 0) {
    }
    Syscall(SYS_close, fd);
  } else {
    while (!IsOver(pid, pid)) Syscall(SYS_sched_yield);
  }
  // Linux tells the parent and the orphans under a lock. This call waits for that lock.
  siginfo_t information;
  Syscall(SYS_waitid, P_ALL, 0, &information, WEXITED | WNOHANG | WNOWAIT, 0);
}

void StopHere(int signal) {
  World& world = TheWorld();
  Thread& me = Me();
  for (Thread& thread : UsedThreads()) {
    if (thread.pid != me.pid) continue;
    thread.stopped = true;
    thread.stop_signal = signal;
  }
  me.state = State::kReady;
  world.leaving = Leaving::kProcessStops;
  world.leaving_pid = me.pid;
  ++world.signals;
  Wake(kAnything);
  GiveTurn(Next(Own().index));
  Syscall(SYS_kill, me.pid, SIGSTOP);
  AwaitTurn();
}

void AwaitStopOf(int pid) {
  World& world = TheWorld();
  for (int i = 0; i < world.top; ++i) {
    const Thread& thread = world.threads[static_cast<size_t>(i)];
    if (thread.state == State::kFree || thread.pid != pid) continue;
    for (char state = 0; state != 'T' && state != 'X' && state != 'Z';) {
      state = StateOf(pid, thread.tid);
      Syscall(SYS_sched_yield);
    }
  }
}

void GiveUp(std::string_view reason) {
  auto& text = TheWorld().reason;
  text[reason.copy(text.data(), text.size() - 1)] = '\0';
  EndWorld(WorldEnd::kGivenUp, TheWorld().turn);
}

void EndWorld(WorldEnd end, int detail) {
  World& world = TheWorld();
  if (world.closing == WorldEnd::kNone) world.detail = detail;
  world.end = world.closing == WorldEnd::kNone ? end : world.closing;
  Syscall(SYS_futex, &world.end, FUTEX_WAKE, 1);
  for (;;) Syscall(SYS_pause);
}

}  // namespace kernel
}  // namespace cmapsim
