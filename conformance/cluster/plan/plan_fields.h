// Reads the fields of a cluster's plan. A wrong one throws a Mistake (sim/plan/yaml/plan_nodes.h).
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/plan/settings.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/plan/yaml/plan_nodes.h"

namespace cmapsim {
inline namespace cluster {

// Longer texts do not fit into a command line.
inline constexpr size_t kLongestText = 65536;
inline constexpr Nanos kLongestTime = 3650 * kDay;

// Returns the index of the node's word in `words`. `what` names the value in error messages.
int ReadChoice(const YamlNode& node, std::string_view what,
               std::span<const std::string_view> words);
// Reads a scalar of 1 to kLongestText bytes. `what` names the value in error messages.
[[nodiscard]] std::string ReadText(const YamlNode& node, std::string_view what);
// Reads one text, or a list of them.
[[nodiscard]] std::vector<std::string> ReadTexts(const YamlNode* node, std::string_view what);
// Reads a duration such as "5s", of at most kLongestTime.
[[nodiscard]] Nanos ReadTime(const YamlNode& node);
// Reads the name of a node, a list of names, or `all`. `among`: the nodes that the field can name.
[[nodiscard]] NodeSet ReadNodeSet(const ClusterPlan& plan, const YamlNode& node, NodeSet among);
// Throws unless the path is absolute, and is neither the root nor in /proc or /sys.
void CheckPath(const YamlNode& node, const std::string& path);
// The absolute path of a file that the plan in `plan_file` names.
[[nodiscard]] std::string BesidePlan(const std::string& plan_file, const std::string& name);

// Reads sections of corosync.conf, and returns them as corosync reads them. These say the same:
//
//   "totem {\ntoken: 5000\n}"       {totem: {token: 5000}}       {totem.token: 5000}
//
// `plan`: the text that the node is from. `settings` gets what they set, with the lines of the
// plan. `may_remove`: whether null may stand for a value.
[[nodiscard]] std::string ReadSections(const YamlNode& node, std::string_view plan, bool may_remove,
                                       std::vector<Setting>& settings);

}  // namespace cluster
}  // namespace cmapsim
