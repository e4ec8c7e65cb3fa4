// Judges plans that end something from outside: a thread with pthread_cancel, or a real service
// with SIGTERM. No model follows what either leaves behind, so nothing else of such a run is
// judged.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace judge {

// Returns nothing if the run has not reached such a step.
[[nodiscard]] std::optional<std::vector<Observation>> JudgeTermination(const History& history,
                                                                       std::string_view trace,
                                                                       const JudgeOptions& options);

}  // namespace judge
}  // namespace cmapsim
