// Reads the fields of a cluster's plan. A wrong one throws a Mistake (sim/plan/yaml/plan_nodes.h).
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/plan/yaml/plan_nodes.h"

namespace cmapsim {
inline namespace cluster {

// Longer texts do not fit into a command line.
inline constexpr size_t kLongestText = 65536;
inline constexpr Nanos kLongestTime = 3650 * kDay;

// A map whose fields are asked for by name.
class FieldMap {
 public:
  FieldMap(const YamlNode& node, std::span<const std::string_view> names, std::string_view what)
      : names_(names), fields_(node, names, what) {}

  // nullptr also for a field that such a map cannot have.
  const YamlNode* operator[](std::string_view name) const {
    return IndexOf(name) < names_.size() ? fields_.Value(IndexOf(name)) : nullptr;
  }
  [[nodiscard]] const YamlNode& Name(std::string_view name) const {
    return *fields_.Name(IndexOf(name));
  }
  [[nodiscard]] const YamlNode& Needed(std::string_view name) const {
    return fields_.Needed(IndexOf(name));
  }

 private:
  [[nodiscard]] size_t IndexOf(std::string_view name) const {
    return static_cast<size_t>(std::ranges::find(names_, name) - names_.begin());
  }

  std::span<const std::string_view> names_;
  Fields fields_;
};

int ReadChoice(const YamlNode& node, std::string_view what,
               std::span<const std::string_view> words);
[[nodiscard]] std::string ReadText(const YamlNode& node, std::string_view what);
// One text, or a list of them.
[[nodiscard]] std::vector<std::string> ReadTexts(const YamlNode* node, std::string_view what);
[[nodiscard]] Nanos ReadTime(const YamlNode& node);
// One name, a list of them, or `all`. `among`: those that the field can name.
[[nodiscard]] NodeSet ReadNodeSet(const ClusterPlan& plan, const YamlNode& node, NodeSet among);
// Checks the path of a file or a directory on the nodes.
void CheckPath(const YamlNode& node, const std::string& path);
// The absolute path of a file that the plan in `plan_file` names.
[[nodiscard]] std::string BesidePlan(const std::string& plan_file, const std::string& name);

}  // namespace cluster
}  // namespace cmapsim
