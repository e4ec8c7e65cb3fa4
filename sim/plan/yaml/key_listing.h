// Reads the output of corosync-cmapctl, which ParsePlan accepts in place of a plan.
//
//   root@east:~# corosync-cmapctl
//   totem.cluster_name (str) = valley
//   totem.version (u32) = 2
//
// A listing may contain either map, or both. A string is the rest of its line, including trailing
// spaces. A statistic that the service counts continues from the listed value.
// A continuation line of a multi-line string is an error, except in these ambiguous cases. A line
// of the form KEY (TYPE) = VALUE is loaded as another key. These lines are silently skipped:
// - an empty line, or one that begins with #;
// - a line that ends in #, $ or %;
// - a line that ends in > and has an @ but no <, such as me@east:~>;
// - a line that contains corosync-cmapctl and does not end in >.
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
