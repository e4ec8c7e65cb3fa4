// Judges a run in which several tasks called, a signal's handler ran, or a fault was injected that
// the walk (sequential/walk.h) does not follow.
//
//   JudgeHistory(observations, history, 0, /*live=*/false);  // observations from line 0 on
//
// A run is correct if some order of its operations explains all results (linearizer.h). Each order
// leads to a *world* (linearization.h). An operation that rules out the last world departs. It does
// so in one of these situations (conformance/spec/situations.inc):
//
//   several tasks                            no fault had been injected
//   a signal's handler                       no fault had been injected, and there is one task
//   two requests over one handle at once     by two tasks, or by a handler within another request
//   an event cut by another dispatch         over sockets, a callback had other values
//   a handler's request within another call  the handler had interrupted a call
//   connections made at once                 another connection was made at the same time
//   after a fault                            a fault had been injected
//
// After that only a crash is judged, because it is never correct. A fault excuses what
// conformance/judge/contract.h says. Everything past the search's limit is unknown.
#pragma once

#include <cstdint>

#include "conformance/judge/history.h"
#include "conformance/judge/observations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// Checks the history for linearizability, and adds the observations of its lines from `from` on.
// The history must have an ending, and each of its lines must fit the plan.
void JudgeHistory(Observations& observations, History& history, int32_t from, bool live);

}  // namespace judge
}  // namespace cmapsim
