// Tells how the operations of a history bear on each other, without a search for an order: which
// were open at once, which had a fault, and what had ended their connections.
//
//   RelateOperations(history);                           // first
//   if (const Operation* finalize = FinalizeBefore(history, dispatch, dispatch.returned)) ...
//   if (KilledBefore(history, dispatch, line)) ...       // its connection is gone
//
// Lines are counted from 0, as in Operation::called.
#pragma once

#include <cstdint>
#include <string_view>

#include "conformance/judge/history.h"

namespace cmapsim {
inline namespace judge {

// Fills in each operation's connection, tracker and excuse, and the other members that history.h
// leaves to it. The history must have its plan, and each of its lines must fit that plan.
void RelateOperations(History& history);

// Tells whether the service died at this line.
[[nodiscard]] bool IsKill(const Moment& moment);

// Tells whether the fault only delays calls, so that none fails.
[[nodiscard]] bool OnlyDelays(const Fault& fault);

// Returns a finalize on the connection of `call` that began before line `before`, and succeeded or
// may have succeeded. Null: there is none.
[[nodiscard]] const Operation* FinalizeBefore(const History& history, const Operation& call,
                                              int32_t before);

// Tells whether the service died, or surely closed the connection of `call`, before line `before`
// and after that connection was begun. `call` must have a connection.
[[nodiscard]] bool KilledBefore(const History& history, const Operation& call, int32_t before);

// Counts the other dispatches on the connection that are open at some line between `from` and
// `line`. Each of them may have taken an event.
[[nodiscard]] int64_t CountOtherDispatches(const History& history, const Operation& dispatch,
                                           int32_t from, int32_t line);

// Tells whether the call itself never returned. If a call in its callback or handler never
// returned, that inner call is the open one.
[[nodiscard]] bool IsOpen(const History& history, const Operation& operation);

// Returns the call in which the run most likely ended. The trace does not name its task. It is the
// newest open request to the service, but requests whose replies may have been swapped come first.
// Without an open request it is `last`, the newest call.
[[nodiscard]] const Operation& LikeliestFatalCall(const History& history, Index<Operation> last);

// Tells whether a signal that the plan sends and does not handle has ended the client, or stopped
// it for good. That is correct.
[[nodiscard]] bool EndedBySignal(const History& history);

// Over shared memory a byte announces each request. If a fault cut off that byte, libqb's server
// waits for it after the next request of this connection. Meanwhile it serves no other connection,
// and sends no reply that a fault has delayed. Tells whether that may block the call in a live run.
[[nodiscard]] bool MayWaitForBlockedService(const History& history, const Operation& call);
inline constexpr std::string_view kServiceAwaitsByte =
    "the service may be blocked, because the fault may have dropped the byte that announces a "
    "request";

}  // namespace judge
}  // namespace cmapsim
