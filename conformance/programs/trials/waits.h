// Makes trials that inject a signal next to a call in which a program waits.
//
//   for (const Wait& wait : WaitsIn(run.trace)) ...
//   wait.call == LibcCall::sleep && wait.timeout_ns == 600 * kSecond
//   SignalJustBefore(wait, SIGTERM)  // a trial in which the signal comes before the call begins
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "conformance/programs/trials/trials.h"
#include "sim/core/time.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace programs {

// An interposed call in which the program was blocked for a second or longer.
struct Wait {
  LibcCall call;
  int64_t nth = 0;  // among the calls of this function, from 1
  Nanos begin_ns = 0;
  Nanos end_ns = 0;
  Nanos timeout_ns = -1;  // -1: none, or the trace does not have it

  [[nodiscard]] bool TimedOut() const { return timeout_ns >= 0 && end_ns - begin_ns >= timeout_ns; }
};

// Tells whether the call is sleep, usleep, nanosleep or clock_nanosleep.
[[nodiscard]] bool IsSleepCall(LibcCall call);
[[nodiscard]] std::vector<Wait> WaitsIn(std::string_view trace);

// Tells whether the program ends before anybody asks it to.
[[nodiscard]] bool EndsWithoutSignal(const Baseline& baseline);

// Returns a trial in which the signal comes when the program has decided to wait, and has not begun
// to: it loses the processor for `late_ns` just then. Empty: the call cannot be late.
[[nodiscard]] Trial SignalJustBefore(const Wait& wait, int signal, Nanos late_ns);

// Returns a trial in which the signal comes during the last request to the service before the wait.
// Then nothing happens for `quiet_ns`. Empty: there is no request.
[[nodiscard]] Trial SignalDuringRequestBefore(const Wait& wait, std::string_view trace, int signal,
                                              Nanos quiet_ns);

// Finds how long a program waits for an answer of the service before it gives up.
//
//   const FaultWaits waits(baseline.run.trace);
//   waits.For(fault)      // the program waits 10 s for the answer that this fault delays
class FaultWaits {
 public:
  explicit FaultWaits(std::string_view trace);
  // 0: the program waits as long as it takes, or the fault delays no answer.
  [[nodiscard]] Nanos For(const Fault& fault) const;

 private:
  std::vector<Nanos> connections_;  // by the index of the occurrence, from 0
  std::vector<Nanos> requests_;
};

}  // namespace programs
}  // namespace cmapsim
