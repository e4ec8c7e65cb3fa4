// Tells which faults are "fair": those that a correct kernel and a correct service can cause.
// Sweeps of programs inject these. Properties and fuzz targets draw from one list of them.
//
//   IsFair(fault)      // host.malloc.errno ENOMEM: yes; host.recv.errno EBADF: no
//
// Resources run out, services are slow, busy, restarted or gone, and clocks are set. But no kernel
// returns EBADF for an open descriptor, or reports a reset of a connection that goes on working.
// Faults of the service break connections in a realistic way. EINTR comes with a signal
// (host.signal). Without one, only the calls that fail after SIGCONT return it, see signal(7).
#pragma once

#include <csignal>
#include <vector>

#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace fairness {

[[nodiscard]] bool IsFair(const Fault& fault);

// The groups of faults that users can switch on, with the values of cmapsim_fault_kind.
enum class FaultGroup : uint8_t { kDelays = 1, kSignals = 2, kErrors = 4 };
[[nodiscard]] FaultGroup GroupOf(const FaultRow& row);

// The signals of properties and fuzz targets. Both are ignored by default, and hardly any client
// gives them a meaning. The client gets a handler for each, which does nothing.
inline constexpr int kInterruptingSignal = SIGURG;
inline constexpr int kRestartingSignal = SIGWINCH;  // its handler has SA_RESTART

// Returns the fair faults of `kind` for properties and fuzz targets: one for each call and each
// errno, error code or signal. It omits those that would fail a test whatever the client does.
[[nodiscard]] std::vector<Fault> FaultsOfTests(FaultKind kind);

}  // namespace fairness
}  // namespace cmapsim
