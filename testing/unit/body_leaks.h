// Finds what the body of a test has left behind, when it has returned.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace unit {

// Returns a message for each kind of leak. What libcmap or libqb leaks does not count
// (sim/plan/fairness/leaks.h). `own_threads`: the numbers of cmapsim's threads.
[[nodiscard]] std::vector<std::string> LeaksOfBody(const std::set<int>& own_threads);

// Call this in the body's process. Returns notes on the calls that have opened the connections.
[[nodiscard]] std::string NotesOnOpenConnections(const CallWrapper& calls);
// Call this in the test program. Makes a sentence of each of these notes, each after a line break.
[[nodiscard]] std::string SentencesOnOpeners(std::string_view notes);

}  // namespace unit
}  // namespace cmapsim
