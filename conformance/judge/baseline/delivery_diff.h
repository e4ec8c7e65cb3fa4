// Compares the events that each tracker was told of with those of the baseline run.
//
//   for (const WrongDelivery& wrong : CompareDeliveries(steps, faults, baseline, run, waiting)) ...
//   // {"event lost", "the tracker of step 1 was never told of ..."}
//
// The baseline shows which callbacks each change causes. A key of a tracker is compared only if it
// had the same history in both runs: the same changes with the same results, in the same order,
// also relative to the tracker's own beginning and end. The comparison ends where the queue was
// last seen empty after the last fault.
//
// If the histories differ, single changes are compared. A change must be told before the queue is
// empty if the tracker existed when it was made, and was told of it in the baseline. No change may
// be told twice, or after a later one. This needs values that only one step of the plan sets,
// because they identify the change.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "conformance/judge/trace_lines.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// An event that a tracker missed, got twice, or got out of order.
struct WrongDelivery {
  std::string kind;  // "event lost", "event doubled", "events disordered"
  std::string detail;
};

// Returns the events that `run` delivered wrongly. `waiting`: a connection on which a dispatch
// waits for ever. Its undelivered events are lost, although no later dispatch found it empty.
[[nodiscard]] std::vector<WrongDelivery> CompareDeliveries(const PlanSteps& steps,
                                                           std::span<const Fault> faults,
                                                           const RunRecord& baseline,
                                                           const RunRecord& run,
                                                           std::optional<int32_t> waiting);

}  // namespace judge
}  // namespace cmapsim
