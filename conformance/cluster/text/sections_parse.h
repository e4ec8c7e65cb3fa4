// Reads sections of corosync.conf from a plan. These three say the same:
//
//   "totem {\ntoken: 5000\n}"       {totem: {token: 5000}}       {totem.token: 5000}
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/settings.h"
#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace cluster {

// Returns the sections as corosync reads them, or throws a Mistake. `plan`: the text that the node
// is from. `settings` gets what they set, with the lines of the plan. Only a step can remove a
// setting.
[[nodiscard]] std::string ReadSections(const YamlNode& node, std::string_view plan, bool is_of_step,
                                       std::vector<Setting>& settings);

}  // namespace cluster
}  // namespace cmapsim
