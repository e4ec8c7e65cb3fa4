// Generates plans in which anything may happen: a case of any property (suite.h), with signals,
// input and changes of the service in between, and up to four faults of the whole table at any
// time.
//
//   const Plan plan = GenerateFaultPlan(seed);     // the same seed, the same plan
//
// Such plans are not judged; they are run for what must hold whatever happens: the same trace every
// time, an ending with a name, and a harness that lives (determinism_test.cc).
#pragma once

#include <cstdint>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace generate {

[[nodiscard]] Plan GenerateFaultPlan(uint64_t seed);

}  // namespace generate
}  // namespace cmapsim
