// Finds programs that do not expect a signal when it comes.
//
// A program may look at the flag of its handler, and then wait until something else happens: a
// signal between the two is lost. Or it takes a wait that a signal has ended for the whole time.
// Both do one thing if the signal comes during the wait, and another if it comes just before.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Adds trials in which a signal comes just before the program's last wait.
void AddLostSignals(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that misses the signal of a trial of AddLostSignals. `runner` runs it with the
// same signal during the wait, for comparison.
[[nodiscard]] MaybeFinding JudgeLostSignal(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run, ProgramRunner& runner);
// Finds a program that acts as if a whole timeout had passed when a signal interrupts its wait.
[[nodiscard]] MaybeFinding JudgeCutWait(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run, ProgramRunner& runner);

}  // namespace programs
}  // namespace cmapsim
