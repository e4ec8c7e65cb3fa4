// The keys of a fresh single-node corosync, as data: a plan without `keys` begins with them.
//
//   for (const FirstKey& key : FreshFirstKeys(plan.corosync)) Use(key.key, key.value);
//   for (const std::string& prefix : FreshReadOnlyPrefixes()) ...
//
// fresh_corosync_3_1_7.inc is a recording of a daemon (fixtures/first_keys); corosync/releases.h
// has what later versions change. The simulated service builds its map from them. The judge of
// sweeps takes from them which values a run may show. The two share no other code.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// The keys and values with which this version starts. Strings have no NUL at their end, as in
// plans. The last two functions say which keys are read-only.
[[nodiscard]] std::vector<FirstKey> FreshFirstKeys(CorosyncRelease release);

// The same without the plan's `removed_keys`.
[[nodiscard]] std::vector<FirstKey> KeptFreshKeys(const Plan& plan);

// The prefixes below which clients cannot change keys.
[[nodiscard]] std::vector<std::string> FreshReadOnlyPrefixes();
// The single keys that clients cannot change. Some of them do not exist at first.
[[nodiscard]] std::vector<std::string> FreshReadOnlyKeys(CorosyncRelease release);

}  // namespace plan
}  // namespace cmapsim
