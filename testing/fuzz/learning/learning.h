// Learns which keys a program reads, iterates over and tracks, so that it needs no list.
//
//   Learn(target, explore, run);
//
// The first run has no changes. The next ones create, change and delete the keys that are known so
// far, because a program may read further keys only then. None has a fault. Each must be in
// a child process (search/trial.h).
#pragma once

#include <functional>
#include <string_view>

#include "sim/runtime/calls/functions.h"
#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/search/run_ending.h"

namespace cmapsim {
inline namespace fuzz {

using LearningRun = std::function<RunEnding(std::string_view input)>;

// Chooses the user and the sides of forks, and sets the target's keys, signals and begin. `explore`
// may run a side that no input will run, so its refusals must not count.
void Learn(FuzzTarget& target, const LearningRun& explore, const LearningRun& run);

// These do nothing in any other run. `type` may be unset.
void LearnKey(std::string_view name, ValueType type);
// The program compares a text with this constant one.
void LearnWord(std::string_view word);
void LearnPrefix(std::string_view prefix);
void LearnConnection(ClientLibrary library);
void LearnSignals();

}  // namespace fuzz
}  // namespace cmapsim
