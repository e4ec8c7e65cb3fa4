// Plans as bytes, for the pipe between the command and its workers: fast, exact, private to one
// build.
//
//   std::string bytes;
//   EncodePlan(plan, bytes);
//   DecodePlan(bytes) == plan
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

void EncodePlan(const Plan& plan, std::string& out);  // appended
// The inverse of EncodePlan. Returns nothing if EncodePlan did not write these bytes.
[[nodiscard]] std::optional<Plan> DecodePlan(std::string_view bytes);

// Serialises the keys of a map, as EncodePlan does a plan.
[[nodiscard]] std::string EncodeKeys(std::vector<FirstKey> keys);
[[nodiscard]] std::optional<std::vector<FirstKey>> DecodeKeys(std::string_view bytes);

}  // namespace plan
}  // namespace cmapsim
