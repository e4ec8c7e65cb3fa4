// Formats an observation: as a sentence for people, or as a line for tools that compare them.
//
//   ObservationText(seen, JudgementOf(seen, CorosyncExpectations(), ""))
//   // cmap_set.returns <tab> usual <tab> CS_OK <tab> 3 <tab> conforms <tab> pass <tab> pass
//
// The fields are separated by tabs: clause, the situation's id, outcome, step, conformity, and the
// two verdicts, documented and compatible. The detail is left out, because it is for people and its
// words may change.
#pragma once

#include <string>

#include "conformance/judge/judge.h"
#include "conformance/judge/verdict.h"

namespace cmapsim {
inline namespace judge {

// Says what was expected and what came: "expected CS_OK, got CS_ERR_LIBRARY".
[[nodiscard]] std::string DepartureText(const Observation& seen);
// The same with the situation, and with the fault that has probably caused it.
[[nodiscard]] std::string Describe(const Observation& seen);

// Returns the line, without a line break at its end.
[[nodiscard]] std::string ObservationText(const Observation& seen, const Judgement& judgement);

}  // namespace judge
}  // namespace cmapsim
