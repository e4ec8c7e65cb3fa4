// Two faults at the beginning of a client's work, which also hit clients of CPG and quorum: the
// service is not ready for a long time, or it dies just when it has answered.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"

namespace cmapsim {
inline namespace programs {

// Adds a trial in which the service refuses connections with CS_ERR_TRY_AGAIN for 30 s, as corosync
// does until its first synchronisation.
void AddLongRefusal(std::vector<Trial>& trials);
// Finds a program that retries without a pause in the trial of AddLongRefusal. It may give up.
[[nodiscard]] MaybeFinding JudgeLongRefusal(const Trial& trial, const ProgramOutcome& run);

// Adds trials in which the service dies after a reply, before the program takes a pending event.
void AddDeathsAfterReplies(const Baseline& baseline, std::vector<Trial>& trials);

}  // namespace programs
}  // namespace cmapsim
