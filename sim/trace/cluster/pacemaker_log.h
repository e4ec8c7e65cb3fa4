// What a line of pacemaker in the system log says. Versions 2.1 and 3.0 have these words.
//
//   NewControllerState("pacemaker-controld[7]: notice: State transition S_A -> S_IDLE") == "S_IDLE"
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace trace {

// Empty: the line is about something else.
[[nodiscard]] std::string_view NewControllerState(std::string_view line);

// One of kFenceWanted, kFenceResult and kOperationFails, without its time and node. `names` are
// those of the nodes.
[[nodiscard]] std::optional<ClusterEvent> EventInLog(std::string_view line,
                                                     std::span<const std::string> names);

}  // namespace trace
}  // namespace cmapsim
