// Features that plans use and that a service other than corosync may lack.
//
//   const std::string why = WhyServiceCannotRun(plan, info.not_offered());
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace targets {

// TargetInfo::not_offered names missing features by these texts, beside missing functions of the
// library. Clauses call their parts about the statistics by the first text, so that these parts
// need no evidence if the statistics are missing.
inline constexpr std::string_view kStatistics = "the statistics";
// Keys that clients may not change (cmap_keys(7)), as in a corosync cluster of one node named
// cmapsim.
inline constexpr std::string_view kReadOnlyKeys = "the read-only keys of corosync";
// The read-only key that exists in every configuration.
inline constexpr std::string_view kReadOnlyKey = "runtime.config.totem.token";

// Returns why the plan cannot test a service that lacks the features `not_offered`. Empty: it can.
[[nodiscard]] std::string WhyServiceCannotRun(const Plan& plan,
                                              const std::vector<std::string>& not_offered);

}  // namespace targets
}  // namespace cmapsim
