// The variable CMAPSIM_FUZZ_FAULTS, with which a user leaves kinds of faults out of a search.
#pragma once

#include <string>

#include "testing/fuzz/inputs/fuzz_target.h"

namespace cmapsim {
inline namespace fuzz {

// Keeps only those of the target's faults that the variable names. Refuses a wrong value.
void KeepChosenFaults(FuzzTarget& target);
// Tells a user how to search on without failed allocations.
[[nodiscard]] std::string AdviceOnAllocations(const FuzzTarget& target);

}  // namespace fuzz
}  // namespace cmapsim
