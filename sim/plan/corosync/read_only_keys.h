// The keys that corosync does not let clients change, for plans that give their own `keys`.
#pragma once

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// The default of `read_only` for this key under `keys`.
[[nodiscard]] bool IsReadOnlyInCorosync(const FirstKey& key, CorosyncRelease release);

// Gives `read_only` its default in each of the plan's `keys`.
void ProtectKeysOfCorosync(Plan& plan);

}  // namespace plan
}  // namespace cmapsim
