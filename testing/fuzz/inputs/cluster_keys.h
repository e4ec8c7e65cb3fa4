// The first keys that agree with what cfg, CPG, quorum and votequorum answer in a fuzzer. A fresh
// corosync has no votequorum, and is the only member of its cluster.
//
//   const Plan first = WithClusterKeys(given);
//   UpdateKeysDerivedFromNodelist(first_values, changed);    // an input has changed first keys
#pragma once

#include "sim/plan/plan.h"
#include "testing/fuzz/inputs/key_changes.h"

namespace cmapsim {
inline namespace fuzz {

// Adds those keys, except the ones that the plan itself adds or removes. A plan with `keys` lists
// the whole map, so it stays as it is.
[[nodiscard]] Plan WithClusterKeys(Plan plan);
// Adds to `changed` the changes of cluster keys that follow from it. A key whose first value
// already disagrees with the nodelist stays as it is.
void UpdateKeysDerivedFromNodelist(const KeyValues& first, ChangedKeys& changed);

}  // namespace fuzz
}  // namespace cmapsim
