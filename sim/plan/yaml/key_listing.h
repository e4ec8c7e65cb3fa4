// Reads the output of corosync-cmapctl, which ParsePlan accepts in place of a plan.
//
//   root@east:~# corosync-cmapctl
//   totem.cluster_name (str) = valley
//   totem.version (u32) = 2
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// Whether the text has a line of corosync-cmapctl, and is no plan.
[[nodiscard]] bool IsKeyListing(std::string_view text);

// Returns the plan that has the listed `keys`. Throws a Mistake (plan_nodes.h).
[[nodiscard]] Plan ReadKeyListing(std::string_view text);

// Returns a note for each key that ParsePlan leaves out, because the listing omits its value.
[[nodiscard]] std::vector<std::string> NotesOnKeyListing(std::string_view text,
                                                         std::string_view file_name);

}  // namespace plan
}  // namespace cmapsim
