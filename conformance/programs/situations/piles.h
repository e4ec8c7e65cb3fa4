// Finds programs whose iterators or trackers pile up in corosync. It frees them with their
// connection, so those that a program leaves only once do no harm.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Adds trials that delete and set a tracked key again and again, and then change it as often.
// AddRepetitions misses daemons, and what a program leaves only when a key comes or goes.
void AddRemakes(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that keeps making iterators or trackers for the same keys on one connection, and
// never ends them.
[[nodiscard]] MaybeFinding JudgePiles(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
