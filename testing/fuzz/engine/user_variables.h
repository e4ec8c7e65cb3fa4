// The variables of the environment with which a user leaves kinds of faults out of a search,
// accepts a partial search, and gives files to a program.
#pragma once

#include <string>

#include "testing/fuzz/inputs/fuzz_target.h"

namespace cmapsim {
inline namespace fuzz {

// The kinds of faults that CMAPSIM_FUZZ_FAULTS names, or all. Refuses a wrong value.
[[nodiscard]] unsigned ChosenFaultKinds();
// Prints a note if that variable names a kind that the target leaves out.
void NoteFaultsThatTargetOmits(const FuzzTarget& target);
// The assignment with which a search goes on without that kind: "CMAPSIM_FUZZ_FAULTS=errors".
[[nodiscard]] std::string SettingWithoutFaultKind(const FuzzTarget& target, unsigned kind);

// Whether CMAPSIM_FUZZ_PARTIAL is 1. Refuses a wrong value.
[[nodiscard]] bool AcceptsPartialSearch();

// The absolute path of the directory CMAPSIM_FUZZ_FILES, whose files lie over the machine's. It is
// empty without that variable. Refuses to go on if it is no directory.
[[nodiscard]] const std::string& OverlayDirectory();

}  // namespace fuzz
}  // namespace cmapsim
