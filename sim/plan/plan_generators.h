// Generators of everything that a plan can say, for properties (RapidCheck).
//
//   RC_GTEST_PROP(Plans, SurviveTheirText, ()) {
//     const Plan plan = *GenPlan();
//     RC_ASSERT(ParsePlan(FormatPlan(plan), "p") == plan);
//   }
//
// They make any plan that can be written as text, sensible or not. Readers and writers must accept
// each of them.
#pragma once

#include <rapidcheck.h>

#include <ostream>
#include <string>

#include "sim/core/value.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// Any bytes but zero. Bytes with a meaning in YAML or in plans are more likely.
[[nodiscard]] rc::Gen<std::string> GenKey();

// Any type and any bytes. Bytes of the type's size, and one byte repeated, are more likely.
[[nodiscard]] rc::Gen<Value> GenValue();

// Generates any step, with reactions (steps in callbacks) nested up to `depth` deep.
[[nodiscard]] rc::Gen<Step> GenStep(int depth);

// Generates any plan. Its steps are already numbered.
[[nodiscard]] rc::Gen<Plan> GenPlan();

// A failed test prints the plan as its text.
std::ostream& operator<<(std::ostream& out, const Plan& plan);
std::ostream& operator<<(std::ostream& out, const Value& value);

}  // namespace plan
}  // namespace cmapsim
