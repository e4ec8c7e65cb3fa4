// What a line of pacemaker or sbd in the system log says. pacemaker 2.1 and 3.0 have these words.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace trace {

[[nodiscard]] bool IsLineOfPacemaker(std::string_view line);
[[nodiscard]] bool IsErrorLine(std::string_view line);
// The message of a line with the priority crit or emerg. Empty: the line has another priority.
[[nodiscard]] std::string FatalMessageIn(std::string_view line);

struct ControllerState {
  bool is_busy;
  std::optional<bool> is_coordinator;  // nothing: as before
  bool is_in_transition = false;       // the DC computes or executes a transition, or has ended one
};
// Nothing: the line is about something else.
[[nodiscard]] std::optional<ControllerState> NewControllerState(std::string_view line);

// Whether the DC begins an operation of a resource.
[[nodiscard]] bool InitiatesOperation(std::string_view line);

// The event lacks its time and node. `names` are those of the nodes.
[[nodiscard]] std::optional<ClusterEvent> EventInLog(std::string_view line,
                                                     std::span<const std::string> names);

}  // namespace trace
}  // namespace cmapsim
