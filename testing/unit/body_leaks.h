// Finds what the body of a test has left behind, when it has returned.
#pragma once

#include <set>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace unit {

// Returns a message for each kind of leak. What libcmap or libqb leaks does not count
// (sim/plan/fairness/leaks.h). `own_threads`: the numbers of cmapsim's threads.
[[nodiscard]] std::vector<std::string> LeaksOfBody(const std::set<int>& own_threads);

}  // namespace unit
}  // namespace cmapsim
