// The turn: which thread of all processes runs. The others sleep in a futex of their own.
//
//   while (!Ready(fd, POLLIN)) Wait(kData, deadline);   // others run, and time may pass
//   Wake(kData);                                      // after a write: who waits looks again
//
// A thread that waits tries its call again when something was noticed, and sleeps again if it still
// would wait. Virtual time moves only when nobody has to look.
#pragma once

#include <ucontext.h>

#include <cstdint>
#include <string_view>

#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// What the kernel knows of a thread of its own process. The register GS leads to it.
struct OwnThread {
  OwnThread* self;
  uint64_t shortcut_stack;  // its end (calls/shortcuts.h); 0: it is in use
  const greg_t* registers;  // of the program, in its last call
  int index;                // in World::threads
  int empty_looks;          // polls without a timeout that found nothing, in a row
  bool restarts;            // the call that a signal has ended begins again after the handler
  bool blocks_calls;        // the program believes that it has blocked kCallSignal
  bool reaches_far;         // its call is one on a connection, whose other end may be on any node
  bool shares_memory;       // with its parent, which is another process
  bool was_attached;        // by ptrace(2), and no wait has told that yet
  uint64_t signals_seen;    // World::signals when no signal was pending
  uint64_t program_stack;   // where it was at the last call
  void* handler_stack;      // the program's own, as it set it
  int handler_stack_flags;
  uint64_t handler_stack_size;
  uint64_t left_stack;  // where it is while the thread sleeps
};

[[nodiscard]] inline OwnThread& Own() {
  OwnThread* own = nullptr;
  asm volatile("mov %%gs:0, %0" : "=r"(own));
  return *own;
}
[[nodiscard]] inline Thread& Me() { return TheWorld().threads[static_cast<size_t>(Own().index)]; }

// Of another thread that has the same memory.
[[nodiscard]] OwnThread& OwnOf(int index);

// Makes this thread the one with that index.
void BecomeThread(int index);

// A free thread, or -1: then the world has ended.
[[nodiscard]] int NewThread();

// Whether its process is stopped, or its node frozen.
[[nodiscard]] bool IsHeld(const Thread& thread);

// Gives the turn away. Returns when something was noticed that is awaited, or at the deadline.
void Wait(uint32_t awaits, Nanos deadline);
// Gives the turn to the thread with this index. This one can go on whenever it gets it back.
void SwitchTo(int index);
// Beside a guest (guest/guest.h): returns when the service has nothing to do.
void AwaitService();
// The first instant at which another thread can run, or a timer is due.
[[nodiscard]] Nanos NextDue();
// Sleeps until another thread gives the turn to this one. In a world with a snapshot it does so on
// another stack, where it calls `before` first.
void AwaitTurn(void (*before)() = nullptr);
// All threads that wait for one of these look again. Data and room concern only the own node.
void Wake(uint32_t awaited);
void WakeOn(int node, uint32_t awaited);
// Passes the turn for good: this thread, or its whole process, makes no more call but the one that
// ends it. The next thread waits until it is gone. `status`: the process's, as from wait.
void Leave(bool process, int status);
// The thread that lent its memory to this child can go on.
void ReturnMemory(Thread& borrower);
// Marks the threads of a process as free, and its timers.
void Forget(int pid);
// Whether Linux has ended this thread.
[[nodiscard]] bool IsOver(int pid, int tid);
// Returns when Linux has ended the process, and its parent knows it.
void AwaitEndOf(int pid);
// This thread's process stops until it gets SIGCONT.
void StopHere(int signal);
void AwaitStopOf(int pid);

// Ends the world: the command kills all its processes.
[[noreturn]] void EndWorld(WorldEnd end, int detail);
// Ends it without a result. The command tells the user the reason, and ends with 2.
[[noreturn]] void GiveUp(std::string_view reason);

}  // namespace kernel
}  // namespace cmapsim
