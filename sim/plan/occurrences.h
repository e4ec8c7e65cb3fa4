// Counts calls of the C library, and the events that faults of the service can hit.
//
//   ReadOccurrences(SummaryIn(trace, "counts"), counts);
//   counts.calls[size_t(LibcCall::poll)]
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace plan {

// How often a run has made each call, and has reached a fault point of each kind.
struct Occurrences {
  std::array<int64_t, kLibcCallCount> calls{};
  std::array<int64_t, kFaultKindCount> kinds{};
};

// Returns a fault that is never injected. The simulated service counts its fault points only in
// runs with a fault.
[[nodiscard]] inline Fault NoFault() {
  return {.kind = FaultKind::kServiceReplyDelay, .nth = INT64_MAX, .delay_ns = 1};
}

// Whether the fault may find nothing to change at a point that a run reaches, as a truncation of a
// shorter message. It is then not injected.
[[nodiscard]] inline bool MayChangeNothing(const Fault& fault) {
  return fault.kind == FaultKind::kHostShort || RowOf(fault.kind).Lies();
}

// How long the thread that a fault hits may be held up by it. A library may sleep for a second
// before it repeats a call that has failed.
[[nodiscard]] inline Nanos TimeToRecover(const Fault& fault) {
  if (fault.kind == FaultKind::kHostDelay) return fault.delay_ns;
  return fault.kind == FaultKind::kHostErrno ? kSecond : 0;
}

// Parses counts of a trace's summary, such as "poll=3 service.reply.delay=2", into `out`.
void ReadOccurrences(std::string_view fields, Occurrences& out);

}  // namespace plan
}  // namespace cmapsim
