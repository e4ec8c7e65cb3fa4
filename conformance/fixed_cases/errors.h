// Runs the plans of the error codes on a target. The result for each function and code is:
// witnessed, not reached, or departs.
//
//   auto cases = RunErrorCodes(target, {.clause_glob = "cmap_set.errors.*"});
//
// The plan's last call of the function is judged. If it does not return the code in the plan's
// name, the function departs from its page, unless the plan's fault allows that outcome
// (conformance/judge/contract.h). The plan shows nothing if its fault was not injected in
// that call, or was injected in an earlier one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/fixed_cases/written_case.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace fixed_cases {

// Runs and judges the plans of the error codes whose clauses match the options' glob, and
// those that can break another clause of the glob.
[[nodiscard]] ErrorOr<std::vector<WrittenCase>> RunErrorCodes(Target& target,
                                                              const WrittenCaseOptions& options);

// Judges whether the trace of the witness's plan shows the pair's function returning its code.
[[nodiscard]] WrittenCase JudgeErrorWitness(const FunctionErrorCode& pair,
                                            const ErrorWitness& witness, std::string_view trace);

}  // namespace fixed_cases
}  // namespace cmapsim
