// Reads sections of corosync.conf from a plan. These three say the same:
//
//   "totem {\ntoken: 5000\n}"       {totem: {token: 5000}}       {totem.token: 5000}
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/plan/settings.h"
#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace cluster {

// Returns the sections as corosync reads them, or throws a Mistake. `plan`: the text that the node
// is from. `settings` gets what they set, with the lines of the plan. `may_remove`: whether
// null may stand for a value.
[[nodiscard]] std::string ReadSections(const YamlNode& node, std::string_view plan, bool may_remove,
                                       std::vector<Setting>& settings);

}  // namespace cluster
}  // namespace cmapsim
