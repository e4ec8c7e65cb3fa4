// What lines of corosync's log mean. They are the same from 3.1.0 on.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "sim/plan/cluster/cluster_plan.h"

namespace cmapsim {
inline namespace cluster {

[[nodiscard]] inline bool HasAnyOf(std::string_view text,
                                   std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [&](auto part) { return text.find(part) != text.npos; });
}

// The daemon ends because somebody has asked for it, or because its configuration is outdated.
[[nodiscard]] inline bool TellsReasonToEnd(std::string_view line) {
  return HasAnyOf(line, {"Killed by node", "is different than my config version"});
}

// It closes the connections of its clients.
[[nodiscard]] inline bool TellsShutdown(std::string_view line) {
  return TellsReasonToEnd(line) || HasAnyOf(line, {"Unloading all Corosync service engines",
                                                   "Corosync Cluster Engine exiting"});
}

// It goes on without a link to another node.
[[nodiscard]] inline bool TellsMissingLink(std::string_view line) {
  return HasAnyOf(line, {"knet_link_set_config failed", "knet_link_set_enable for nodeid",
                         "knet_host_add:", "Could not create socket for new member",
                         "bind token socket failed"});
}

// It begins to read its file again.
[[nodiscard]] inline bool TellsReload(std::string_view line) {
  return HasAnyOf(line, {kReloadLine});
}

// Each of these answers a reload with CS_ERR_INVALID_PARAM.
[[nodiscard]] inline bool TellsRefusedReload(std::string_view line) {
  return HasAnyOf(line, {"Unable to reload config file", "onfiguration is not valid",
                         "Cannot configure new interface definitions"});
}

[[nodiscard]] inline bool TellsIgnoredSetting(std::string_view line) {
  return HasAnyOf(line, {"cannot be changed at run-time"});
}

// Of a line in the system log.
[[nodiscard]] inline bool TellsError(std::string_view line) {
  return HasAnyOf(line, {"error: ", "crit: ", "emerg: "}) ||
         (line.starts_with("sbd") && HasAnyOf(line, {"warning: "}));
}

}  // namespace cluster
}  // namespace cmapsim
