// Tells which faults of a plan can be injected beside a real service.
// In real time, delays must be short.
// Faults of the client's host are injected in the client, and those of the service by the daemon's
// shim (conformance/targets/shim/service_shim.h).
//
//   if (auto possible = CheckLiveFaults(plan, real_time); !possible) std::cerr << possible.error();
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "sim/core/time.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace targets {

// A longer call of the client would count as one that waits for ever.
inline constexpr Nanos kLongestLiveDelay = 20 * kMillisecond;
inline constexpr Nanos kLongestServiceDelay = kSecond;

// Why faults of the service cannot hit a daemon, and what to do.
inline constexpr char kNoShim[] =
    "service faults cannot be injected, because cmapsim cannot intercept the daemon's libqb calls; "
    "link the daemon with libqb.so, or use --service=sim";

// Whether the plan has a fault that is injected in the service, and not in the client's host.
[[nodiscard]] bool HasServiceFaults(const Plan& plan);

// Fails if a fault of the plan cannot be injected beside a real service. The error names the fault
// by its index, from 0 as in traces, and says what can be done instead.
[[nodiscard]] ErrorOr<void> CheckLiveFaults(const Plan& plan, bool real_time);

}  // namespace targets
}  // namespace cmapsim
