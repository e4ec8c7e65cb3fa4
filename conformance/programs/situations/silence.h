// Finds programs that take silence for an answer: they wait for another client to change a key,
// give up after a while, and go on as if it had done so.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Adds a trial in which others take back each change at once, and one in which the service answers
// a day later. The program waits for ever, or as long as it wants to.
void AddSilence(const Baseline& baseline, std::vector<Trial>& trials);

[[nodiscard]] bool IsSilence(const Baseline& baseline, const Trial& trial);

// `trial`: one of these two.
[[nodiscard]] MaybeFinding JudgeSilence(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
