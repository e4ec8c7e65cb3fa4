// Work takes virtual time, and ends a thread's turn. So a thread that never waits does not stop the
// others.
//
// Each call of a program costs the plan's `clock`, one microsecond by default. The time is owed
// until it makes a difference: when the thread reads a clock, when something is due, and after ten
// milliseconds. A wait cancels what is owed. So a program that sleeps for an hour wakes after an
// hour.
//
// A program can also wait busily, for a clock, a timer or another thread. Time moves faster then:
// - After 50,000 calls without data, each 5,000 more double the cost of a reading of a clock. A
//   busy wait of an hour takes 150,000 calls, and ends at most a thousandth late.
// - After kMostIdleCalls, each turn ends at the next instant at which something is due.
//
// Requests, which are bytes on a socket, count as data. So do many calls between two readings of a
// clock. But such a loop may also wait for what only time can bring. So both no longer count once a
// thread has used half of its bound of calls without other data.
//
// Threads of the service have a simpler rule, which their SchedulingPolicy sets.
#pragma once

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Notes progress, such as bytes on a socket, so that this thread does not count as busy-waiting.
void NoteWork();
// Charges this thread for the system call that has just returned `result`. This may end its turn.
void CountSystemCall(long result);
// Counts a read of a clock that this thread is about to make. Returns kEndTurn or kSpins if the
// thread must first call EndTurn with that, or 0.
[[nodiscard]] uint64_t CountReading();
// Advances virtual time at a read of a clock: by what a thread of the program owes, or by the
// policy's cost for a thread of the service.
void PayReading();
// Handles the `request` kEndTurn or kSpins: lets the owed time pass and others run, if that is due.
// Closes the world if this thread has exceeded a limit on calls.
void EndTurn(uint64_t request);

}  // namespace kernel
}  // namespace cmapsim
