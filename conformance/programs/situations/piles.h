// Finds programs whose iterators or trackers pile up in corosync. It frees them with their
// connection, so those that a program leaves only once do no harm.
#pragma once

#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Adds trials that delete and set a key again and again, if the program has left an iterator or a
// tracker after a change of that key. AddRepetitions misses daemons, and trackers of new keys.
void AddRemakes(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that keeps making iterators or trackers for the same keys on one connection, and
// never ends them.
[[nodiscard]] MaybeFinding JudgePiles(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
