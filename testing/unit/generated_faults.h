// The faults from which cmapsim/rapidcheck.hpp draws: those that a correct kernel and service can
// cause (sim/plan/fairness/fair_faults.h), each with its text and its weight.
#pragma once

#include <cstddef>

#include "sim/plan/fault.h"
#include "testing/include/cmapsim/test.h"

namespace cmapsim {
inline namespace unit {

// Whether the fault can also hit a client that is idle.
[[nodiscard]] inline bool NeedsNoRequest(const FaultRow& row) {
  return row.meaning == FaultMeaning::kKills || row.meaning == FaultMeaning::kRestarts ||
         row.meaning == FaultMeaning::kCuts;
}

// Returns the fault with this index, or null past the last. It implements cmapsim_fair_fault.
[[nodiscard]] const cmapsim_fault_row* GeneratedFault(size_t index);

}  // namespace unit
}  // namespace cmapsim
