// Divides a clause into parts: the cases that its promise covers. "Other characters are refused"
// covers each kind of character, at each place in a name. A target may keep the promise for one of
// them and break it for another. So evidence is counted for each part (evidence.h).
//
//   PartsOf("cmap_set.key_limits")             // {"3 characters", "255 characters"}
//   AddShownParts(observation, step, shown);   // indices of the parts that this observation shows
//
// A part is not a situation. Expectations name situations, and can expect a different outcome in
// each. All parts of a clause are judged by the same rule.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/judge.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// Returns all parts of the clause. Each target needs evidence for each of them. Empty: the clause
// has no parts.
[[nodiscard]] const std::vector<std::string>& PartsOf(std::string_view clause);

// Adds to `shown` the indices into PartsOf of the parts that the observation is evidence for, each
// only once. `step`: the step of the observation, or null.
void AddShownParts(const Observation& seen, const Step* step, std::vector<size_t>& shown);

}  // namespace judge
}  // namespace cmapsim
