// The variables of the environment with which a user leaves kinds of faults out of a search, and
// gives files to a program.
#pragma once

#include <string>

#include "testing/fuzz/inputs/fuzz_target.h"

namespace cmapsim {
inline namespace fuzz {

// Keeps only those of the target's faults that CMAPSIM_FUZZ_FAULTS names. Refuses a wrong value.
void RestrictToChosenFaults(FuzzTarget& target);
// Tells a user how to search on without failed allocations.
[[nodiscard]] std::string AdviceOnAllocations(const FuzzTarget& target);

// The absolute path of the directory CMAPSIM_FUZZ_FILES, whose files lie over the machine's. It is
// empty without that variable. Refuses to go on if it is no directory.
[[nodiscard]] const std::string& OverlayDirectory();

}  // namespace fuzz
}  // namespace cmapsim
