// Counts the system calls and page faults of a worker for one case.
//
//   auto cost = MeasureCase(target, plan, 1000);
//   if (cost) std::printf("%g system calls\n", cost->system_calls);
//
// The worker is warmed up and runs a short and a long batch. The difference gives the cost of one
// case, which includes the restoring of its memory (TargetMemory, StackMemory). Command and worker
// exchange messages once for each batch. That cancels out, and `exchange_calls` counts it.
#pragma once

#include <cstdint>
#include <string>

#include "conformance/targets/simulated/simulated_target.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {

struct CaseCost {
  double system_calls = 0;     // for each case, of all threads of the worker
  double page_faults = 0;      // for each case, minor and major, as getrusage(2) counts them
  int64_t exchange_calls = 0;  // system calls of the worker to receive a plan and to answer
};

// Runs the plan about 3 * `cases` times. Uses ptrace(2) to count system calls; the error says if
// the machine does not allow that.
[[nodiscard]] ErrorOr<CaseCost> MeasureCase(SimulatedTarget& target, const Plan& plan,
                                            TraceLevel level, uint32_t cases);

}  // namespace targets
}  // namespace cmapsim
