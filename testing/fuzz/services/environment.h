// Connects the model to a fuzzer: its events become callbacks, and what it does to the cluster
// becomes steps of the running input's plan.
#pragma once

#include "sim/service/model/environment.h"

namespace cmapsim {
inline namespace fuzz {

[[nodiscard]] model::Environment& EnvironmentOfFuzzer();

}  // namespace fuzz
}  // namespace cmapsim
