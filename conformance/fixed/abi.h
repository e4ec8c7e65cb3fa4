// Checks whether programs that are linked with corosync's libcmap can load a library. They need its
// soname, its symbol versions, and every function.
//
//   for (FixedCase& one : CheckAbi(target.info())) ...
//
// Structures and constants are tested by runs (the clauses cmap.h.*).
#pragma once

#include <vector>

#include "conformance/fixed/fixed_case.h"
#include "conformance/targets/target.h"
#include "sim/host/process/imports.h"

namespace cmapsim {
inline namespace fixed {

// Returns a case for each clause undocumented.abi.*. For a driver, which has no library file, all
// are skipped.
[[nodiscard]] std::vector<FixedCase> CheckAbi(const TargetInfo& target);
// Judges the symbols that were read from a file.
[[nodiscard]] std::vector<FixedCase> CompareAbi(const DynamicSymbols& symbols,
                                                const std::vector<std::string>& missing_functions);

}  // namespace fixed
}  // namespace cmapsim
