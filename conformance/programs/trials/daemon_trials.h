// Makes the trials and plans for a *daemon*: a program that uses the real corosync, and runs until
// it gets a signal.
//
//   PostponeDaemonEndTo(plan, 5 * 60 * kSecond);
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

// Returns the time of the plan's last signal that asks the daemon to end. -1: there is none.
[[nodiscard]] Nanos EndSignalOf(const Plan& plan);
// Postpones the signal that ends the daemon to `at_ns`, together with the changes just before it.
void PostponeDaemonEndTo(Plan& plan, Nanos at_ns);

// Returns trials in which corosync or another process dies, or corosync freezes or synchronises.
[[nodiscard]] std::vector<Trial> OutagesOfDaemon(const Baseline& baseline);

}  // namespace programs
}  // namespace cmapsim
