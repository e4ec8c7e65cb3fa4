// Stops of a world, during which the outside looks at its processes or gives one to a debugger.
//
// The thread that has the turn sleeps, and so virtual time stands still. A stop changes nothing
// that a program or the scheduler can notice: the run is the same with and without it.
#pragma once

#include <ucontext.h>

#include <cstdint>
#include <string_view>

#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Whether StopBeforeCall and StopBeforeTime have anything to do.
[[nodiscard]] inline bool StopsAtCalls() {
  const StopRequest& request = TheStops().request;
  return request.Has(StopReason::kTime) || request.Has(StopReason::kLine) ||
         request.Has(StopReason::kFault);
}

// Each of these stops only if the outside has asked for it.
void StopFor(StopReason reason, int subject);
void StopBeforeCall(long number);
// The kernel's side of OfferStop (shared/memory.h).
void StopAsOffered(StopReason reason);
void StopBeforeTime(Nanos instant);
// If the subject only joins a thread that waits for a lock, the stop is about that one.
void StopAtEnd(int subject);
void StopIfSpinning();
// `status`: as from wait.
void StopBeforeExit(int status);
void StopAfterOutput(int fd, std::string_view bytes);
// Call when the process `pid` ends or is about to. Stops only if a debugger is attached to it.
void StopForRelease(int pid);

// Only the first signal of a crash stops, and not the one that its handler raises.
void StopAtSignal(int signal, bool was_sent);
// The same for a signal that an instruction has caused. Returns true if the instruction is to run
// again, so that the debugger sees the signal.
[[nodiscard]] bool StopAtFault(int signal, const ucontext_t& context);
// Bracket the program's fault handler. `crashes_again`: it has restored the default action.
void EnterHandler(const ucontext_t& context);
void LeaveHandler(bool crashes_again);

// Stops a thread that computes without end, by a signal. False if no such stop is wanted.
[[nodiscard]] bool Interrupt(const Thread& thread);
// In the handler of kCallSignal. False: the signal is not that of Interrupt.
[[nodiscard]] bool StopIfInterrupted(const ucontext_t& context);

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
