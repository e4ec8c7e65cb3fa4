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

// Adds a trial in which others undo each change at once, and one in which the service answers a day
// later. A correct program may keep waiting, or give up.
void AddSilence(const Baseline& baseline, std::vector<Trial>& trials);

// Tells whether the trial is one of the two that AddSilence adds.
[[nodiscard]] bool IsSilence(const Baseline& baseline, const Trial& trial);

// Finds a program that stops waiting in a trial of AddSilence, and goes on as if it had an answer.
[[nodiscard]] MaybeFinding JudgeSilence(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
