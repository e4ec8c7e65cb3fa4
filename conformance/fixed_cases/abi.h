// Checks whether programs that are linked with corosync's libcmap can load a library. They need its
// soname, its symbol versions, and every function.
//
//   for (WrittenCase& one : CheckAbi(target.info())) ...
//
// Structures and constants are tested by runs (the clauses cmap.h.*).
#pragma once

#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/targets/target.h"
#include "sim/host/process/imports.h"

namespace cmapsim {
inline namespace fixed_cases {

// Returns a case for each clause undocumented.abi.*. For a driver, which has no library file, all
// are skipped. `known`: the functions that the library is known to lack.
[[nodiscard]] std::vector<WrittenCase> CheckAbi(const TargetInfo& target,
                                                const std::vector<std::string>& known);
// Does the same for the soname and symbols that were already read from the library's file.
[[nodiscard]] std::vector<WrittenCase> CompareAbi(const DynamicSymbols& symbols,
                                                  const std::vector<std::string>& missing_functions,
                                                  const std::vector<std::string>& known = {});

}  // namespace fixed_cases
}  // namespace cmapsim
