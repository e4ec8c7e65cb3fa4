// Parses the lines that pacemaker (2.1 and 3.0) and sbd write to the system log.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace trace {

[[nodiscard]] bool IsLineOfPacemaker(std::string_view line);
// Whether the line has the priority error, crit or emerg, or is a warning of sbd.
[[nodiscard]] bool IsErrorLine(std::string_view line);
// The message of a line with the priority crit or emerg. Empty: the line has another priority.
[[nodiscard]] std::string FatalMessageIn(std::string_view line);

// The state that pacemaker-controld enters at a "State transition" line.
struct ControllerState {
  bool is_busy;
  std::optional<bool> is_coordinator;  // nothing: as before
  bool is_in_transition = false;       // the DC computes or executes a transition, or has ended one
};
// The state that the line announces. Nothing: the line is about something else.
[[nodiscard]] std::optional<ControllerState> NewControllerState(std::string_view line);

// Whether the DC begins an operation of a resource.
[[nodiscard]] bool InitiatesOperation(std::string_view line);

// The event that the line reports, if any, without its time and node. `names`: those of the nodes.
[[nodiscard]] std::optional<ClusterEvent> EventInLog(std::string_view line,
                                                     std::span<const std::string> names);

}  // namespace trace
}  // namespace cmapsim
