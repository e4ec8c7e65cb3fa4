// Judges a run of a daemon (trials/daemon_trials.h) by what it does at corosync and with its
// processes. Real daemons log to other places, and say other things in each run.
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

// For a run in which JudgeProgram has found nothing. `runner` makes runs that test a suspicion.
[[nodiscard]] MaybeFinding JudgeDaemon(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run, ProgramRunner& runner);

}  // namespace programs
}  // namespace cmapsim
