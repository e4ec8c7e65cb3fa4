// Applies the rule of sim/plan/fairness/possible_changes.h to the trials of `sweep` and `fuzz`.
#pragma once

#include <vector>

#include "conformance/programs/runs/outcome.h"
#include "conformance/sweep/engine.h"
#include "sim/plan/fairness/possible_changes.h"

namespace cmapsim {
inline namespace programs {

// Learns the read-only keys from the plan and from its run without faults.
[[nodiscard]] PossibleChanges PossibleChangesIn(const Plan& plan, const ProgramOutcome& run,
                                                bool real_corosync);
void RemoveImpossible(const PossibleChanges& possible, std::vector<Trial>& trials);

}  // namespace programs
}  // namespace cmapsim
