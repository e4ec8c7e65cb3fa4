// Finds programs that take the keys of the baseline run for granted. The trials leave alone what
// is the same in every real corosync, such as the keys below runtime.config.
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Tells whether a running corosync can lose this key, and a step can delete it.
[[nodiscard]] bool MayVanish(const Baseline& baseline, const std::string& key);

// Adds trials in which a key is deleted, or gets another type, just before a callback reads it.
void AddSlowCallbacks(const Baseline& baseline, std::vector<Trial>& trials);
// Judges a trial of AddSlowCallbacks. The program may skip the key, or end with an error.
[[nodiscard]] MaybeFinding JudgeSlowCallback(const Baseline& baseline, const Trial& trial,
                                             const ProgramOutcome& run);

// Adds at most 30 trials. For each prefix that the program lists, it starts with a key of the
// longest name, and without one key of each kind, such as the nodeid of a node.
void AddOtherStarts(const Baseline& baseline, std::vector<Trial>& trials);
// Adds at most 26 trials. In each, one key is present that the program reads in vain otherwise.
void AddOptionalKeys(const Baseline& baseline, std::vector<Trial>& trials);
// Finds a crash or a traceback in a trial for which IsOtherStart holds. Nobody knows the right
// answer there.
[[nodiscard]] MaybeFinding JudgeOtherStart(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
