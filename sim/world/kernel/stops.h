// Stops of a world: pauses during which the outside looks at its processes or gives one to a
// debugger. Each Stop function pauses only if the outside's StopRequest has that reason, and
// returns when the outside lets the world go on.
//
// The thread that has the turn sleeps, and so virtual time stands still. A stop changes nothing
// that a program or the scheduler can notice: the run is the same with and without it.
#pragma once

#include <ucontext.h>

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Whether StopBeforeCall and StopBeforeTime have anything to do.
[[nodiscard]] inline bool StopsAtCalls() {
  const StopRequest& request = TheStops().request;
  return request.Has(StopReason::kTime) || request.Has(StopReason::kLine) ||
         request.Has(StopReason::kFault);
}

// Stops for `reason`. `subject` is the index of the thread that the stop is about.
void StopFor(StopReason reason, int subject);
// Stops before this system call if the run has reached the requested time or line of the trace.
void StopBeforeCall(long number);
// Stops for a reason that code outside the kernel has passed to OfferStop (shared/memory.h).
void StopAsOffered(StopReason reason);
// Stops before virtual time moves to `instant`, if that reaches the requested time.
void StopBeforeTime(Nanos instant);
// Stops when a bound or a deadlock ends the world. The stop is about the thread `subject`; but if
// that only joins a thread that waits for a lock, about the latter.
void StopAtEnd(int subject);
// Stops if this thread has made more than half of kMostIdleCalls calls without waiting.
void StopIfSpinning();
// Stops just before the calling process exits with `status`, as from wait: for kExit, and for
// kFailure if that applies. cmapsim's own processes do not stop.
void StopBeforeExit(int status);
// Stops after a write of `bytes`, if they have the requested text.
void StopAfterOutput(std::string_view bytes);
// Stops as at a crash, for the first report of a sanitizer in this process.
void StopAtSanitizerReport();
// Call when the process `pid` ends or is about to. Stops only if a debugger is attached to it.
void StopForRelease(int pid);

// Stops at the first signal of a crash, but not at one that its handler raises. `was_sent`: the
// signal comes from another process.
void StopAtSignal(int signal, bool was_sent);
// As StopAtSignal, for a signal that an instruction has caused. Returns true if the instruction is
// to run again, so that the debugger sees the signal.
[[nodiscard]] bool StopAtFault(int signal, const ucontext_t& context);
// Records that the program's handler of a signal such as SIGSEGV begins.
void EnterHandler(const ucontext_t& context);
// Records that this handler has ended. `crashes_again`: it has restored the default action.
void LeaveHandler(bool crashes_again);

// Stops a thread that computes without end, by a signal. False if no such stop is wanted.
[[nodiscard]] bool Interrupt(const Thread& thread);
// In the handler of kCallSignal: stops if Interrupt has sent the signal, and then ends the world
// unless the outside asks for another stop. Returns false for any other signal.
[[nodiscard]] bool StopIfInterrupted(ucontext_t& context);

// Lets a debugger attach to this process, also where Yama allows only its ancestors.
void AdmitDebugger();
// Before this thread sleeps: tells the outside where its registers are.
void ShowRegisters();
// Handles kEndStop: wakes the thread that has stopped the world.
void EndStop();
// futex(2) on this thread's `go`. Returns 0 or -errno. A debugger finds the program's frames right
// above this one.
long SleepOnGo(const timespec* timeout);

}  // namespace kernel
}  // namespace cmapsim
