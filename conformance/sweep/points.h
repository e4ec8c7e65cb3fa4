// Lists the fault points of a run, and the faults that can be injected at each of them.
//
//   const std::vector<Fault> faults = FaultsAfter({}, baseline.counts, {});
//   // host.socket.errno EACCES nth=1, ..., host.poll.ready HUP nth=3, ...,
//   // service.process.kill nth=4
//   const std::vector<Fault> signals = SignalsOf(baseline.counts);
//   // host.signal SIGUSR1 socket nth=1, ...
//
// A point is the nth occurrence of a call, or of an event that a fault of the service can affect.
// The order of the faults is fixed: by call and kind as in the tables, then by nth, then by effect.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace sweep {

// Which kinds of faults a sweep injects, and which points it leaves out.
struct FaultChoice {
  bool robustness = true;      // also errnos that a call's page does not name
  bool wrong_service = false;  // also faults that a correct service never causes
  bool timing = true;          // calls that begin late, and clocks that jump
  // Tells whether to leave out the point at which a fault would be injected. Empty: none is left
  // out.
  std::function<bool(const Fault& fault)> leaves_out = {};
};
// The signal that a sweep injects. The plan sets a handler for it, which does nothing.
inline constexpr int kSweepSignal = 10;  // SIGUSR1

// Returns the faults of every point behind `after`, up to `until`.
[[nodiscard]] std::vector<Fault> FaultsAfter(const Occurrences& after, const Occurrences& until,
                                             const FaultChoice& choice);
// Returns a fault that sends kSweepSignal for each call that `until` counts. Allocations are left
// out, because they never wait.
[[nodiscard]] std::vector<Fault> SignalsOf(const Occurrences& until,
                                           const FaultChoice& choice = {});
// Moves `after` behind points that the run cannot reach any more after this fault. If the service
// died at a request, or closed the connection, it never replies to that request.
void PassOver(const Fault& first, Occurrences& after);
// Counts the distinct points at which these faults are injected.
[[nodiscard]] int64_t CountPoints(const std::vector<Fault>& faults);
// Returns the name under which reports count a fault's point: "poll", "service.reply.error".
[[nodiscard]] std::string PointClass(const Fault& fault);
// Describes a fault without its occurrence: "host.poll.errno EINTR".
[[nodiscard]] std::string FaultText(const Fault& fault);
// Joins the FaultText of each fault by " + ".
[[nodiscard]] std::string FaultsText(std::span<const Fault> faults);

}  // namespace sweep
}  // namespace cmapsim
