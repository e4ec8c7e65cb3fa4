// JSON Schemas (draft 7) of the files that people write and read: plans, expectations, results.
// Editors complete and check files by them; docs/reference/plans.md says how.
//
//   std::string text = cmapsim::PlanSchema();   // docs/schemas/plan.schema.json
//
// They are made from the tables of plans, so that they include a new operation or fault at once. A
// schema is less strict than the reader. A file that the schema refuses is wrong, but the reader
// may refuse more, such as a task that never starts.
#pragma once

#include <string>

namespace cmapsim {
inline namespace compare {

[[nodiscard]] std::string PlanSchema();
[[nodiscard]] std::string ExpectationsSchema();
// Returns the schema of the result files of `cmapsim check`.
[[nodiscard]] std::string ResultsSchema();
// Returns the schema of the result files of sweeps and fuzzing of programs.
[[nodiscard]] std::string ProgramsSchema();

}  // namespace compare
}  // namespace cmapsim
