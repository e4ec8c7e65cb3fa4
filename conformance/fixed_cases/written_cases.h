// Runs all written cases, such as the error codes and the matrix of cmap_dispatch and errnos.
//
//   runner_options.written_cases = &RunWrittenCases;
//
// Cases run only if the clause glob matches their clauses. The functions below look at the clauses
// that a glob matches, never at its text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace fixed_cases {

[[nodiscard]] ErrorOr<WrittenCases> RunWrittenCases(Target& target,
                                                    const WrittenCaseOptions& options);

// Tells whether the glob matches only clauses of error codes. They are then reported in detail.
[[nodiscard]] bool AsksForErrorCodes(std::string_view clause_glob);

// Tells whether to show the table of errnos. The glob must match only clauses of error codes and
// the clause of cmap_dispatch's errnos, and at least one of them must be about cmap_dispatch.
[[nodiscard]] bool AsksForDispatchErrnos(std::string_view clause_glob);

// Returns the property under which this text of a plan is compared with a recording or with an
// error code, such as "recorded/tree". Empty: it is no such plan.
[[nodiscard]] std::string PropertyOfPlanText(std::string_view text);
// Runs the cases that compare the target with a recording, an error code or the errno matrix, if
// they have this property.
[[nodiscard]] ErrorOr<std::vector<WrittenCase>> RunComparingCases(Target& target,
                                                                  const std::string& property);

// Some written cases, as WrittenCaseOptions select them.
struct WrittenGroup {
  std::string name;
  bool runs_live = true;
  std::string clause_glob = "*";
};
// Each written case belongs to one of these.
[[nodiscard]] std::vector<WrittenGroup> WrittenGroups();

}  // namespace fixed_cases
}  // namespace cmapsim
