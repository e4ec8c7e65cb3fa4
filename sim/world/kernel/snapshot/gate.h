// The gate: a program is loaded, and the service is ready, before anybody reads the plan. So runs
// of all plans can begin from one snapshot (snapshot.h).
//
//   AwaitGate();      // the service; then it reads the plan, and gets ready
//   OpenGate();       // the program at main; returns after the service's PassGate()
//
// The gate also opens if the program connects or waits before main, or if its main is not known.
//
// A script needs no service before its first child. So it may call DeferGate() at main, and
// OpenGate() after a snapshot before that child. The run is the same as without the delay, provided
// that the plan has no step for that time.
#pragma once

namespace cmapsim {
inline namespace kernel {

// Returns when no other thread can run before time moves.
void LetOthersRunNow();

// Makes the service wait until it may read the plan.
void AwaitGate();
// Tells the program that the service is ready. The program's time counts from here.
void PassGate();
// Lets the service begin, and makes the program wait until the service is ready.
void OpenGate();
// Starts the program's time as OpenGate does, but leaves the service waiting.
void DeferGate();
// Lets the service begin, without waiting for it. Returns false if it has begun before.
bool UnlockGate();

}  // namespace kernel
}  // namespace cmapsim
