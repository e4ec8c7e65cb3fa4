// Makes faults and steps from the arguments of the functions of cmapsim/test.h. An error quotes
// what the user has written.
//
//   FaultOfText("service.reply.error, error: CS_ERR_BUSY", /*nth=*/1)
//   FaultOfCall(FaultKind::kLibcmapError, "cmap_get", "app.*", /*nth=*/1, CS_ERR_BUSY)
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "testing/include/cmapsim/test.h"

namespace cmapsim {
inline namespace unit {

[[nodiscard]] ErrorOr<Fault> FaultOfText(std::string_view text, int64_t nth);
// `value` is the error, the delay or the signal. `key` may be null.
[[nodiscard]] ErrorOr<Fault> FaultOfCall(FaultKind kind, const char* function, const char* key,
                                         int64_t nth, int64_t value);

[[nodiscard]] ErrorOr<Value> ValueOfText(std::string_view key, std::string_view text);
[[nodiscard]] ErrorOr<Step> ReloadStep(std::span<const cmapsim_setting> settings);
// `address` may be null.
[[nodiscard]] ErrorOr<Step> MemberStep(uint32_t node, bool joins, const char* address);

}  // namespace unit
}  // namespace cmapsim
