// Tells which faults are "fair": those that a correct kernel and a correct service can cause.
// Sweeps of programs inject these, and the generator of cmapsim/rapidcheck.hpp draws from them.
//
//   IsFair(fault)      // host.malloc.errno ENOMEM: yes; host.recv.errno EBADF: no
//
// Resources run out, services are slow, busy, restarted or gone, and clocks are set. But no kernel
// returns EBADF for an open descriptor, or reports a reset of a connection that goes on working.
// Faults of the service break connections in a realistic way. EINTR comes with a signal
// (host.signal). Without one, only the calls that fail after SIGCONT return it, see signal(7).
#pragma once

#include <vector>

#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace fairness {

[[nodiscard]] bool IsFair(const Fault& fault);

// The groups of faults that users can switch on, with the values of cmapsim_fault_kind.
enum class FaultGroup : uint8_t { kDelays = 1, kSignals = 2, kErrors = 4 };
[[nodiscard]] FaultGroup GroupOf(const FaultRow& row);

// Returns the fair faults of `kind`, one for each call and errno or error code, that unit tests may
// inject. It omits those that would fail a test whatever the client does.
[[nodiscard]] std::vector<Fault> FairErrorsOfTests(FaultKind kind);

}  // namespace fairness
}  // namespace cmapsim
