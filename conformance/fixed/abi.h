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

inline constexpr char kFunctionsClause[] = "undocumented.abi.functions";

// Returns a case for each clause undocumented.abi.*. For a driver, which has no library file, all
// are skipped. `known`: the functions that the library is known to lack.
[[nodiscard]] std::vector<FixedCase> CheckAbi(const TargetInfo& target,
                                              const std::vector<std::string>& known);
// Does the same for the soname and symbols that were already read from the library's file.
[[nodiscard]] std::vector<FixedCase> CompareAbi(const DynamicSymbols& symbols,
                                                const std::vector<std::string>& missing_functions,
                                                const std::vector<std::string>& known = {});

}  // namespace fixed
}  // namespace cmapsim
