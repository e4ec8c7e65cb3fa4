// The runs of a *daemon*: a program beside the real corosync that goes on until a signal.
//
//   PutEndOff(plan, 5 * 60 * kSecond);
//   std::vector<Trial> trials = OutagesOfDaemon(baseline);
//
// An hour of the real corosync takes seconds. So the baseline has a minute, and only runs with an
// outage have more.
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/time.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// After the last step of its plan a daemon has this long until SIGTERM.
inline constexpr Nanos kDaemonsTime = 60 * kSecond;
// Changes of the keys that it tracks come within this time before the signal.
inline constexpr Nanos kLastChanges = 10 * kSecond;

// When the last signal of the plan comes that asks for the end. -1: there is none.
[[nodiscard]] Nanos EndSignalOf(const Plan& plan);
// Puts that signal off to `at_ns`, with the changes just before it.
void PutEndOff(Plan& plan, Nanos at_ns);

// What happens to corosync and to other processes: deaths, a standstill, a synchronisation.
[[nodiscard]] std::vector<Trial> OutagesOfDaemon(const Baseline& baseline);

}  // namespace programs
}  // namespace cmapsim
