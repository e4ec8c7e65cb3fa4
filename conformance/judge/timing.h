// The rule of time (docs/reference/check.md): a call that nothing holds up returns within
// kLongestCall, and so does each call once the service has died.
//
//   JudgeTimes(history, options, observations);
//   // cmap_dispatch.all "waited": the call took 59s in which no fault held it up; expected ...
//
// It judges calls that have returned. The judges of the endings have those that never do.
//
// ALL and ONE_NONBLOCKING may sleep for up to a second before they retry a failed system call.
// Neither limit applies after a fault outside the contract, or after a signal has stopped the
// client. The first limit also excludes a request with a buffer of 1 MiB, whose reply corosync
// drops. timing.cc has the other exclusions.
#pragma once

#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace judge {

// libqb looks for the death of its service every 2 s.
inline constexpr Nanos kLongestCall = 5 * kSecond;

void JudgeTimes(const History& history, const JudgeOptions& options,
                std::vector<Observation>& observations);

}  // namespace judge
}  // namespace cmapsim
