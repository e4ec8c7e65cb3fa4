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
[[nodiscard]] ErrorOr<Step> ResetStep(uint32_t node);
// A 0 separates the partitions.
[[nodiscard]] ErrorOr<Step> CutStep(std::span<const uint32_t> nodes);
[[nodiscard]] ErrorOr<Step> JoinGroupStep(uint32_t node, std::string_view group);
[[nodiscard]] ErrorOr<Step> SayStep(std::string_view message);

[[nodiscard]] ErrorOr<PlannedCluster> ClusterOfSize(uint32_t nodes, uint32_t local_node);
// `bytes` are those of a corosync.conf.
[[nodiscard]] ErrorOr<PlannedCluster> ClusterOfFile(std::string_view bytes, uint32_t local_node);

}  // namespace unit
}  // namespace cmapsim
