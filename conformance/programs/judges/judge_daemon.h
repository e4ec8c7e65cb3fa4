// Judges a run of a daemon (trials/daemon_trials.h) by its requests to corosync and by its
// processes. Its output is not used: real daemons log elsewhere, and differently in each run.
//
//   const auto finding = JudgeDaemon(baseline, trial, run, runner);
//
// A daemon may end with an error when it loses corosync: its supervisor starts it again.
#pragma once

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Returns what the daemon did wrong, in a run in which JudgeProgram has found nothing. `runner`
// makes more runs to confirm a suspicion.
[[nodiscard]] MaybeFinding JudgeDaemon(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run, ProgramRunner& runner);

}  // namespace programs
}  // namespace cmapsim
