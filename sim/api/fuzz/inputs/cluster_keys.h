// The first keys that agree with what cfg, CPG, quorum and votequorum answer in a fuzzer. A fresh
// corosync has no votequorum, and is the only member of its cluster.
//
//   const Plan first = WithClusterKeys(given);
//   FollowNodelist(first_values, changed);    // an input has changed first keys
#pragma once

#include "sim/api/fuzz/inputs/key_changes.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fuzz {

// What the plan itself says about a key holds. So a plan with `keys` stays as it is.
[[nodiscard]] Plan WithClusterKeys(Plan plan);
// Adds the changes that follow from these ones. A key that has disagreed before stays as it is.
void FollowNodelist(const KeyValues& first, ChangedKeys& changed);

}  // namespace fuzz
}  // namespace cmapsim
