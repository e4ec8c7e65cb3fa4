// Formats a plan that a search or a fuzzer saves or prints.
#pragma once

#include <string>

#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace plan {

// Like FormatPlan, but with `generated: true`, for a plan that a search or a fuzzer saves or prints.
[[nodiscard]] inline std::string FormatGeneratedPlan(Plan plan) {
  plan.generated = true;
  return FormatPlan(plan);
}

}  // namespace plan
}  // namespace cmapsim
