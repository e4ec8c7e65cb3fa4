// The scheduler: which thread of all processes has the turn, and when virtual time moves.
//
//   while (!IsReady(fd, POLLIN)) Wait(kData, deadline);   // others run, and time may pass
//   Wake(kData);                                          // after a write: who waits polls again
//
// This is the whole policy. Its numbers are a SchedulingPolicy (shared/policy.h), which the outside
// chooses. Nothing in it depends on a real clock, so the same programs get the same schedule.
//
// One thread runs. Each other one sleeps in a futex of its own. A thread keeps the turn until it
// would wait, ends, or has used up its slice. The scheduler does not know what a descriptor holds:
// a thread that waits only says what kind of thing it waits for, and whoever does such a thing on
// that node sets `needs_poll` for it. It then tries its call again, and may have to wait again.
//
// The next thread is the first of these that exists:
// 1. While the world is closing: a process that has output to flush, then the first one
//    (closing.h).
// 2. If the service runs first: a thread of the service that can run, or else the thread of the
//    program that ran last. So each call of the program finds the service idle.
// 3. The next thread that can run, round robin by index. A thread of the same process that would
//    find its epoll instance empty is passed over. Any other one that is known to find nothing
//    (descriptors/wakeups.h) does not get the turn either, but the round goes on as if it had.
// 4. The service, if it still waits at the gate (snapshot/gate.h).
// 5. Time moves to the next deadline, timer or datagram. Timers and datagrams come before a
//    deadline at the same instant, and of equal deadlines the lowest index. If that instant is
//    beyond the bound, the world closes at the bound. But first a thread that holds time waits
//    in real time (descriptors/outside.h).
// 6. The threads that wait for the outside do so in real time, in turns.
// 7. Otherwise it is a deadlock, and the world closes.
//
// Threads of a stopped process or a frozen node are left out. Their deadlines wait for them.
//
// Work takes time too, or a thread that never waits would stop all others (work.h):
// - The program pays for each call. It is preempted after kCallsOfATurn calls if anybody else is
//   due by then, and time moves faster and faster while it waits busily.
// - The service pays for each full slice, and for reading a clock. If it spins, it stands still for
//   an eighth of the time since it last waited, or until its node gets data. It is also preempted
//   at random, at the rate SchedulerState::preemptions.
// - The first process and its helpers pay nothing, and have random numbers of their own. So a
//   change of their code moves no time. Only a slice full of calls that fail with EAGAIN costs, as
//   a spin.
//
// Each switch checks the invariants: no other thread runs, the next one can, and time has not gone
// back. A broken one ends the run without a verdict.
#pragma once

#include <ucontext.h>

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

struct Call;

// How long a thread waits for the outside in one turn, if others wait for it too.
inline constexpr int kOutsideSliceMs = 10;

// All that is ready in an epoll instance, in Linux's order: indices of NetworkState::watches.
struct ReadyWatches {
  uint16_t count;
  std::array<uint16_t, 3> indices;
};

// The kernel's per-thread data, private to the process. The register GS points to it.
struct OwnThread {
  OwnThread* self;
  uint64_t shortcut_stack;   // the top of the stack for calls/shortcuts.h; 0: it is in use
  const greg_t* registers;   // of the program, in its last call
  int index;                 // in SchedulerState::threads
  int empty_looks;           // polls without a timeout that found nothing, in a row
  bool restarts;             // the call that a signal has ended begins again after the handler
  bool blocks_calls;         // the program believes that it has blocked kCallSignal
  bool shares_memory;        // with its parent, which is another process
  bool was_attached;         // ptrace(2) has attached, and no wait has reported the stop yet
  uint64_t signals_seen;     // SchedulerState::signals when no signal was pending
  uint64_t idle_at_reading;  // Work::idle when it last read a clock
  uint64_t program_stack;    // the program's stack pointer at its last call
  void* handler_stack;       // what the program has set with sigaltstack(2)
  int handler_stack_flags;
  uint64_t handler_stack_size;
  uint64_t left_stack;  // the saved stack pointer, while the thread sleeps on another stack
  bool makes_events;    // its call may make a descriptor ready (descriptors/wakeups.h)
  int last_epoll;       // the instance that had `last_ready` when StampOfEvents was `last_stamp`
  uint64_t last_stamp;
  ReadyWatches last_ready;
  bool lets_signals_in;  // the thread is in a call, and has not blocked signals yet (signals.h)
  uint64_t blocked;      // the program's signal mask, saved by BlockSignalsNow
  Call* waiting_call;    // while it waits for descriptors (descriptors/held_files.h)
  // The next signal handler returns to `saved_mask` (KeepWaitMaskForHandlers in signals.h).
  bool has_saved_mask;
  uint64_t saved_mask;
};

// The calling thread's private data.
[[nodiscard]] inline OwnThread& Own() {
  OwnThread* own = nullptr;
  asm volatile("mov %%gs:0, %0" : "=r"(own));
  return *own;
}
// The calling thread's entry in the scheduler's shared table.
[[nodiscard]] inline Thread& Me() { return ThreadAt(Own().index); }

[[nodiscard]] inline int IndexOf(const Thread& thread) {
  return static_cast<int>(&thread - TheScheduler().threads.data());
}

// The private data of the thread with this index, which must share the calling thread's memory.
[[nodiscard]] OwnThread& OwnOf(int index);

// Makes this thread the one with that index.
void BecomeThread(int index);
// Pins the calling thread to the world's processor.
void KeepToProcessor();

// The index of a free thread. If there is none, this ends the world and does not return.
[[nodiscard]] int NewThread();

// Ends the run without a verdict if the thread cannot make this transition (shared/thread.h).
void ChangeState(Thread& thread, State next);

// Gives the turn away. Returns after a Wake for what it awaits, or at the deadline.
void Wait(uint32_t awaits, Nanos deadline);
// Gives the turn to the thread with this index. This one can go on whenever it gets it back.
void SwitchTo(int index);
// If the service runs first: returns when it has nothing to do.
void AwaitService();
// The first instant at which another thread can run, or a timer is due.
[[nodiscard]] Nanos NextDue();
// Sleeps until another thread gives the turn to this one. In a world with a snapshot it does so on
// another stack, where it calls `before` first.
void AwaitTurn(void (*before)() = nullptr);
// Sets `go` of a thread that sleeps in AwaitTurn, and wakes it.
void SendGo(Thread& thread, uint32_t go);
// Sends a request, and waits until the thread has carried it out. False: the thread has ended.
[[nodiscard]] bool SendRequestAndWait(Thread& thread, uint32_t request);
// Makes a waiting thread runnable, so that it tries its call again.
void MarkForPoll(Thread& thread);
// All threads that wait for one of these poll again. Data and space concern only the own node.
void Wake(uint32_t awaited);
// Makes the threads of `node` poll again that wait for `awaited`, which is kData, kSpace or both.
void WakeOn(int node, uint32_t awaited);
// Passes the turn for good: this thread, or its whole process, makes no more call but the one that
// ends it. The next thread waits until it is gone. `status`: the process's, as from wait.
void PassTurnForExit(bool process, int status);
// If `borrower` is a child of vfork(2), lets its parent run again.
void ResumeVforkParent(Thread& borrower);
// Marks the threads of a process as free, and its timers.
void FreeThreadsAndTimers(int pid);
// Whether Linux has ended this thread.
[[nodiscard]] bool HasThreadEnded(int pid, int tid);
// Returns when Linux has ended the process, and its parent knows it.
void AwaitEndOf(int pid);
// Marks the threads of a process as stopped by this signal. 0 lets them run again, for SIGCONT.
void SetStopSignal(int pid, int signal);
// Stops this thread's process, for the stop signal `signal`, until it gets SIGCONT.
void SuspendOwnProcess(int signal);
// Waits in real time until Linux shows all threads of the process as stopped or ended.
void AwaitSuspensionOf(int pid);

// Ends the world for this reason: the outside kills all its processes. WorldEnd explains `detail`.
[[noreturn]] void EndWorld(WorldEnd end, int detail);
// Ends the world without a result. The outside shows `reason` to the user, and exits with 2.
[[noreturn]] void GiveUp(std::string_view reason);

}  // namespace kernel
}  // namespace cmapsim
