// Relates the observations of a run to its faults.
//
//   AttributeToFailedCalls(history, known, observations);
//   // cmap_get.value "another value"
//   //   becomes cmap_set.returns [errno.in_request(send.EINTR)] "wrong result"
//   MarkDispatchRows(history, observations);
//
// One failed system call can break any later clause of its connection: corosync's library then
// takes each reply for that of the next request. So such a known departure is stated for the failed
// call, and its outcome says what happens afterwards:
//
//   a result, such as CS_OK    the call that was hit has returned it
//   crash in the call          it has ended the process
//   wrong result               a later call has returned something wrong
//   wrong callback, event lost, left open, never returns, crash
//   event late                 the event may still come with the next request; else as event lost
//   wrong after a slow reply   any of these, once the service has been slow to answer again
//
// It covers that connection, and what others see of the keys that it changes. After a read on it,
// it covers a crash anywhere. A failed allocation
// of a connection or a tracker also covers later attempts to make one. An expectation can narrow
// this to some functions (`in`), and to what has happened since the failed call (`after`), as long
// as the failed call is the only fault of the run. Its `caller` holds with any number of faults.
#pragma once

#include <string_view>
#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace judge {

inline constexpr std::string_view kCrashInCall = "crash in the call";

// Restates a departure as an effect of an earlier failed system call, if `known` or corosync's
// expectations accept it as that. Others keep their clause. Each gets its `suspects`, also
// among the other kinds of faults.
void AttributeToFailedCalls(const History& history, const Expectations& known,
                            std::vector<Observation>& observations);

// Turns departures into kUnknown from the first call of libcmap in a signal handler on, because no
// manual page allows such a call. Departures that `known` lists stay.
void MarkUnknownAfterHandlerCall(const History& history, const Expectations& known,
                                 std::vector<Observation>& observations);

// Notes in each observation which kinds of faults its call had, and for a dispatch where it counts
// in the report's table of cmap_dispatch. Sets `injected`, `mode`, `rows` and `is_forged`.
void MarkDispatchRows(const History& history, std::vector<Observation>& observations);

}  // namespace judge
}  // namespace cmapsim
